import type { TakenTransition } from "../../charts/markers.ts";
import type { LookupOutcome } from "../../dead-letters/lookups.ts";
import type { ContextChange } from "../../instances/context-diff.ts";
import type { JsonValue } from "../../kernel/json.ts";
import type { Seen } from "../../ports/records.ts";
import type { EditChange } from "./letter-edit.ts";

/** The outcome of a replay, or its predicted outcome in a dry run. */
export type ReplayOutcome =
  | "processed"
  | "duplicate"
  | "ignored"
  /** A service call is being retried; the final outcome follows when it ends. */
  | "retrying"
  /**
   * The compensating command of a request step was published. If the command has a reply, that reply resolves the dead
   * letter.
   */
  | "requested"
  /** The provider has accepted the call, and will finish it later. */
  | "pending"
  | "dead_lettered"
  /** The retried call failed again, and its instance has moved on, for example to compensate. */
  | "failed"
  /** The call was aborted before its service responded, because its state was exited or an operator cancelled it. */
  | "cancelled"
  /** A message was sent but not confirmed, so it may have arrived. The dead letter stays open. */
  | "unknown"
  /** What an operator's lookup found. */
  | LookupOutcome
  /** A job left the dead letter out, because its replay would repeat an old idempotency key. */
  | "old_key"
  /** A job left an unknown outcome open, because its evidence has changed since it was selected. */
  | "evidence_changed"
  | "refused";

/** A precondition that was checked before anything was changed. */
export interface ReplayCheck {
  /** A stable identifier, such as `running_call`. Absent from reports that earlier releases wrote. */
  readonly code?: string;
  /** For display; match on `code`. */
  readonly name: string;
  readonly ok: boolean;
  readonly detail: string;
  /** Set if `force` turns this check's refusal into a warning. */
  readonly forcible?: true;
}

/** What happens if a service call succeeds, or fails again. */
export interface ReplayBranch {
  readonly when: "answers" | "fails";
  readonly states: readonly string[];
  readonly status: "active" | "done";
  readonly transitions: readonly TakenTransition[];
  readonly publications: readonly { readonly type: string }[];
  readonly effects: readonly ReportedCall[];
}

/** A call that a step requests. */
export interface ReportedCall {
  readonly kind: string;
  readonly src: string;
  readonly ref: string;
  /**
   * The call's idempotency key. Reported only where it matters whether the call uses a new key or repeats an earlier
   * one.
   */
  readonly idempotencyKey?: string;
}

export function reportedCall({ kind, src, ref, idempotencyKey }: ReportedCall): ReportedCall {
  return { kind, src, ref, idempotencyKey };
}

/** The fields common to every operation's report, dry run or real. All values are redacted. */
export interface OperationReport {
  readonly dryRun: boolean;
  readonly at: string;
  readonly refusals: readonly string[];
  readonly warnings: readonly string[];
  readonly checks: readonly ReplayCheck[];
  readonly machineId?: string;
  readonly machineVersion?: string;
  readonly subject: string;
  /** The descendant that the command acted on, if the cause was there. The fields below then describe that saga. */
  readonly cause?: { readonly machineId: string; readonly subject: string };
  /** For the dry run of a saga's repair: pass this as the target's `seen`, to apply it only to the same facts. */
  readonly seen?: Seen;
  readonly before?: { readonly revision: number; readonly states: readonly string[] };
  readonly after?: {
    readonly states: readonly string[];
    readonly status: "active" | "done" | "cancelled";
  };
  readonly transitions: readonly TakenTransition[];
  readonly effects: readonly ReportedCall[];
  readonly publications: readonly { readonly type: string; readonly data?: JsonValue }[];
  readonly timers: readonly { readonly label: string; readonly delayMs: number }[];
  readonly contextChanges: readonly ContextChange[];
  readonly branches: readonly ReplayBranch[];
  readonly error?: { readonly name: string; readonly message: string };
}

/** What is sent for an imported dead letter, and where. */
export interface ReportedDelivery {
  readonly kind: "replay" | "put-back";
  readonly destination: string;
  /** The number of consumers at the destination; absent if the broker does not report it. */
  readonly consumers?: number;
  /** Where the broker stored a message that was sent, in a form that only its source can read. */
  readonly position?: JsonValue;
  /** The size and digest of the body. */
  readonly bytes: number;
  readonly sha256: string;
  /** Headers of the stored message that are not sent. */
  readonly removedHeaders: readonly string[];
  /** The message's body, headers and properties, masked. Included only in the dry run of a single dead letter. */
  readonly message?: JsonValue;
}

/** The full report of a replay. */
export interface ReplayReport extends OperationReport {
  readonly letterId: string;
  readonly outcome: ReplayOutcome;
  readonly delivery?: ReportedDelivery;
  /** Other dead letters of the same message, which this replay resolves as well. */
  readonly covers?: readonly string[];
  /** The new envelope's id and the masked changes. An imported message keeps its id, if it has one. */
  readonly edit?: { readonly envelopeId: string; readonly changes: readonly EditChange[] };
}

/** The empty report that every replay report is built from. */
export function emptyReport(
  letter: { readonly id: string; readonly subject: string },
  dryRun: boolean,
  at: Date,
): ReplayReport {
  return {
    letterId: letter.id,
    dryRun,
    at: at.toISOString(),
    outcome: "refused",
    refusals: [],
    warnings: [],
    checks: [],
    subject: letter.subject,
    transitions: [],
    effects: [],
    publications: [],
    timers: [],
    contextChanges: [],
    branches: [],
  };
}
