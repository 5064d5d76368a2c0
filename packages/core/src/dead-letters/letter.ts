import type { JsonObject, JsonValue } from "../kernel/json.ts";
import type { ChildFailure } from "../sagas/saga-types.ts";
import type { Twin } from "./twin.ts";

/** Why work was dead-lettered. */
export type DeadLetterReason =
  | "max_attempts"
  | "unknown_event"
  | "corrupt"
  | "early_event"
  | "instance_done"
  | "no_instance"
  | "foreign_subject"
  | "idempotency_mismatch"
  | "start_conflict"
  | "dead_letter_state"
  | "causation_depth"
  | "missing_machine"
  | "missed_runs"
  | "unstorable_result"
  | "too_late"
  | "paused"
  | "possible_duplicate"
  | "unknown_outcome"
  | "unused_event"
  | "imported";

/**
 * The kind of work that failed: an envelope, a service call, a chart that entered a dead-letter state, a relay's or
 * feed's delivery, a broker message that an intake could not store, or a message imported from another service's
 * dead-letter queue.
 */
export type DeadLetterSource =
  | "envelope"
  | "effect"
  | "state"
  | "relay"
  | "feed"
  | "intake"
  | "external";

/** The error of one attempt. Lists of these are ordered oldest first. */
export interface ErrorRecord {
  readonly name: string;
  readonly message: string;
  /** The error's `code`, if it has one. */
  readonly code?: string;
  readonly at: string;
  readonly attempt: number;
  /** The service or action that failed, if any. */
  readonly source?: string;
  /** The first stack frames of user code. */
  readonly stack?: string;
  /** For a service call, the error's own short values, such as `status`. */
  readonly fields?: JsonObject;
  /** The `error.cause` chain, outermost first; absent if there is none. */
  readonly causes?: readonly Pick<ErrorRecord, "name" | "message" | "code">[];
  /** Set if the failed service call may still have taken effect. */
  readonly outcomeUnknown?: true;
  /** Set if the call succeeded, and the transition on its result threw this error. */
  readonly isAfterSuccess?: true;
  /** Set if the engine reports what a service has answered, after its saga had stopped waiting. */
  readonly isLateAnswer?: true;
  /** What the engine reports about a saga's step, such as `late-refusal`. Absent before release 0.9. */
  readonly report?: string;
  /** Set if the error is evidence that this attempt had no effect. With neither flag, that is only assumed. */
  readonly refused?: true;
  /** Set if the call was rejected. An inconclusive refusal, such as a 429, says nothing about an earlier request. */
  readonly refusal?: "definite" | "inconclusive";
  /** Set for a definite refusal whose code neither threw `NonRetryableError` nor asked for a retry. */
  readonly isUnmarkedRefusal?: true;
  /** Set if a lookup found the call's key refused. That also settles every earlier attempt with the key. */
  readonly found?: "refused";
  /** For the last error of a step with `continueOn` or `rounds`: whether its key's history proves a refusal. */
  readonly isKeyRefused?: boolean;
  /** Set if the attempt ran on code with a lookup, and so sent the reference that the lookup searches for. */
  readonly hasLookup?: true;
  /** The delay that the service asked for before its next attempt. */
  readonly retryAfterMs?: number;
  /** Set if the error shows that the service is unreachable, too slow or overloaded. */
  readonly isOutage?: true;
  /** Set for HTTP 500, which points to an outage only if several instances get it. */
  readonly isServerError?: true;
  /** Set if the client failed to connect, so that this attempt sent nothing. */
  readonly isUnsent?: true;
  /** Set if the call was parked at a closed gate, or for a pause, after this error. */
  readonly precedesWait?: true;
  /** The time and attempts so far that do not count towards the call's retry policy, because of an outage or a pause. */
  readonly exempt?: { readonly ms: number; readonly attempts: number };
  /** For a second start: the fields in which its input differs from the first. Never their values. */
  readonly differingFields?: readonly string[];
  /** Set on the last error of an event's dead letter, if the event belongs to a saga's wait that has a compensation, such as a payment. */
  readonly isOfCompensatedWait?: true;
  /** Set if the call read the outcome of a child saga that had ended, or found that it was never started. */
  readonly child?: ChildReport;
}

/** What a failed call knows about its child saga. */
export interface ChildReport {
  /** Absent if the child was terminated or never started, or could not be undone because it had completed. */
  readonly failure?: ChildFailure;
  /** Whether the child's family accounts for every effect that remains, so that the parent needs no dead letter. */
  readonly isReported: boolean;
  /** Set if a step of the child is only assumed to have had no effect. */
  readonly isAssumed?: true;
}

/** A dead letter as captured: redacted for display, sealed for replay. */
export interface NewDeadLetter {
  readonly id: string;
  readonly project: string;
  /** The machine or relay that stopped retrying. */
  readonly consumer: string;
  /** Unique per consumer. If the same work is dead-lettered again, it adds an occurrence to this dead letter. */
  readonly workKey: string;
  readonly source: DeadLetterSource;
  readonly reason: DeadLetterReason;
  readonly machineId?: string;
  readonly subject: string;
  readonly chartId?: number;
  readonly machineVersion?: string;
  readonly structureHash?: string;
  readonly revision?: number;
  readonly states: readonly string[];
  readonly topic?: string;
  readonly eventType: string;
  readonly envelopeId?: string;
  readonly correlationId?: string;
  readonly effectId?: string;
  readonly attempts: number;
  readonly errors: readonly ErrorRecord[];
  readonly fingerprint: string;
  readonly causeTitle: string;
  readonly envelope?: JsonValue;
  readonly redactedPaths: readonly string[];
  readonly snapshot?: JsonValue;
  readonly sealed?: Uint8Array;
  readonly sealKeyId?: string;
  /** The queue or consumer group in which an imported message failed, if others may share its dead-letter queue. */
  readonly failedConsumer?: string;
  /** A key shared by all imported dead letters of the same message. It stays unchanged when an occurrence is added. */
  readonly messageKey?: string;
  /**
   * The broker delivery of an imported message, used for deduplication. If the dead letter already lists this id, the
   * message is ignored, unless it is known to be a first delivery (`isFirst`).
   */
  readonly delivery?: { readonly id: string; readonly isFirst: boolean };
  /** The `digest` of the body, if it replaces the message of an existing dead letter. An edit with another body is then outdated. */
  readonly bodyDigest?: string;
  /** Set if it is stored as resolved, because it only records what a service has reported. */
  readonly resolution?: string | undefined;
  /** Set for an imported message that can arrive both as a copy and as the original. */
  readonly twin?: Twin;
}
