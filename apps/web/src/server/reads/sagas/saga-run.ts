import type { Disposition, LastLookup } from "@sagascope/core/internal";
import type { RoundStanding, SagaModel } from "@sagascope/core/internal/sagas";
import type { RelatedInstance } from "../instances/related-instances.ts";

/**
 * How far a step, or its compensation, has come. `accepted`: pending at its provider. `stopped`: the saga was cancelled or
 * terminated there. `continued`: it failed, and the saga went on, as its `continueOn` allows.
 */
export type StepStatus =
  | "pending"
  | "notRun"
  | "skipped"
  | "queued"
  | "running"
  | "waiting"
  | "accepted"
  | "retrying"
  | "paused"
  | "stuck"
  | "done"
  | "failed"
  | "continued"
  | "stopped";

/** What became of a ledger entry. `pending`: unknown until a call or reply ends. `accepted`: until its provider has finished it. */
export type Effect = Disposition | "pending" | "accepted" | "confirmed" | "unsent";

/** When a provider accepted a call that it has not finished, and the call's deadline. */
export interface PendingSpan {
  readonly since: Date;
  readonly until: Date;
  readonly lastLookup?: LastLookup | undefined;
}

/** A step or its compensation. */
export interface Activity {
  readonly status: StepStatus;
  /** For a `forEach`, the attempts of the item that needed the most. */
  readonly attempts: number;
  /** The error that explains the status, with its causes and masked. */
  readonly error?: string | undefined;
  /** When the backoff, sleep or timeout ends. */
  readonly dueAt?: Date | undefined;
  /** The unavailable or paused service that it waits for. */
  readonly awaitedService?: string | undefined;
  /** Set while it is `accepted`. For a `forEach`, the times of the item that is due first. */
  readonly pending?: PendingSpan | undefined;
}

/**
 * A part of a step's bar, in milliseconds since the run began. `retrying` covers backoff, and the earlier attempts of an
 * item or compensation, whose start times are not stored.
 */
export interface Span {
  readonly kind: "waiting" | "retrying" | "pending" | "running" | "failed" | "compensating";
  readonly fromMs: number;
  readonly toMs: number;
}

export interface StepTiming {
  /** In drawing order: later spans cover earlier ones. */
  readonly spans: readonly Span[];
  /** Undefined if the step has not started, or its history has expired. */
  readonly durationMs: number | undefined;
  readonly runningMs: number;
  readonly compensationMs: number;
}

export interface StepRun extends Activity, StepTiming {
  readonly name: string;
  /** Set while the compensation runs, and if it failed. What it achieved is in `effects`. */
  readonly compensation?: Activity | undefined;
  /** The step's ledger entries by effect, most urgent first. */
  readonly effects: readonly { readonly effect: Effect; readonly count: number }[];
  readonly items?: ItemCounts | undefined;
  /** How many items of a completed `forEach` ended with an error, if any did. */
  readonly tolerated?: number | undefined;
  /** The event that ended a wait which could have ended in another way. */
  readonly endedBy?: string | undefined;
  /** Set for a wait that continued after its timeout. */
  readonly hasTimedOut?: true | undefined;
  /** Set if an operator let the saga continue without this step. */
  readonly isPassedOver?: true | undefined;
  /** Set for a step with `rounds` that the saga has reached. */
  readonly round?: RoundStanding | undefined;
  /** Between two rounds: the step's `between.notify`, once it has begun. */
  readonly notification?: Activity | undefined;
  /** Between two rounds: the event that the step is waiting for. */
  readonly awaitedEvent?: string | undefined;
  /** The child sagas that the step ran, those with a problem first. A long list is cut. */
  readonly children?: readonly ChildRun[] | undefined;
  readonly childCount?: number | undefined;
}

export interface ChildRun {
  readonly key: string;
  /** The index of a `forEach` item. */
  readonly item: number | undefined;
  readonly instance: RelatedInstance;
  /** Whether one of its steps or compensations has failed, or needs an operator. */
  readonly hasProblem: boolean;
}

export interface ItemCounts {
  readonly total: number;
  readonly succeeded: number;
  readonly failed: number;
}

/** The latest run of a saga, by declared step. Effects of earlier runs that may still stand are included. */
export interface SagaRun {
  /** The steps that the saga's version declares. */
  readonly declared: SagaModel["steps"];
  /** The declared steps without those between rounds, and then those that a migration removed but that have ledger entries. */
  readonly steps: readonly StepRun[];
  readonly states: readonly string[];
  readonly isActive: boolean;
  /** Whether the saga has failed, or was cancelled or terminated, so that its effects are no longer wanted. */
  readonly isAbandoned: boolean;
  readonly isCancelled: boolean;
  /** The reason given with the cancellation, masked. */
  readonly cancelReason?: string | undefined;
  /** Whether the saga had completed before it was undone. */
  readonly wasCompleted?: boolean;
  readonly isTerminated: boolean;
  readonly startedAt: Date;
  readonly durationMs: number;
}

/** A run, with its place in its family. */
export interface FamilyRun extends SagaRun {
  readonly chartId: number;
  /** Its highest ancestor that the caller may see, or else the saga itself. */
  readonly root: { readonly machineId: string; readonly subject: string };
  /** The steps that an operator must allow to run twice before it can be restarted. */
  readonly mustRepeat: readonly string[];
}
