import type { JsonValue } from "../kernel/json.ts";
import type { Twin } from "./twin.ts";

/** Why work was given up. */
export type DeadLetterReason =
  | "max_attempts"
  | "unknown_event"
  | "corrupt"
  | "instance_done"
  | "no_instance"
  | "idempotency_mismatch"
  | "dead_letter_state"
  | "causation_depth"
  | "missing_machine"
  | "unstorable_result"
  | "paused"
  | "unknown_outcome"
  | "unused_event"
  | "imported";

/** What kind of work it was: an envelope, a service call, a chart that entered a dead-letter state, a relay's publish, a feed's, a broker's message that an intake could not record, or a message imported from another service's dead-letter queue. */
export type DeadLetterSource =
  | "envelope"
  | "effect"
  | "state"
  | "relay"
  | "feed"
  | "intake"
  | "external";

/** One error of a chain, oldest first. */
export interface ErrorRecord {
  readonly name: string;
  readonly message: string;
  /** The error's `code`, if it has one. */
  readonly code?: string;
  readonly at: string;
  readonly attempt: number;
  /** The service or action that failed, when one did. */
  readonly source?: string;
  /** First frames of the user's own code. */
  readonly stack?: string;
  /** The `error.cause` chain, outermost first; absent if there is none. */
  readonly causes?: readonly Pick<ErrorRecord, "name" | "message" | "code">[];
  /** The service call that failed may have taken effect. */
  readonly outcomeUnknown?: true;
  /** The delay that the service asked for before its next attempt. */
  readonly retryAfterMs?: number;
}

/** A dead letter as it is captured: redacted for people, sealed for replay. */
export interface NewDeadLetter {
  readonly id: string;
  readonly project: string;
  /** The machine or relay that gave up. */
  readonly consumer: string;
  /** Unique per consumer: the same work given up again is one more occurrence of this letter. */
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
  /** Shared by the imported dead letters of one message. A further occurrence does not change it. */
  readonly messageKey?: string;
  /** Of an imported message. A delivery that the dead letter already lists changes nothing, unless it is known to be a first one. */
  readonly delivery?: { readonly id: string; readonly isFirst: boolean };
  /** Of an imported message that can arrive both as a copy and as the original. */
  readonly twin?: Twin;
}
