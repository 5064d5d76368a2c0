import type { Timers } from "../kernel/clock.ts";
import type { Logger } from "../kernel/logger.ts";
import type { PlanEnvironment } from "../planner/plan-environment.ts";
import type { EffectOutcome } from "../planner/work/work.ts";
import type { EffectStore, LaneStore } from "../ports/engine-store.ts";
import type { IntakeStore } from "../ports/intake-store.ts";
import type { EffectRecord } from "../ports/records.ts";
import type { StepCommit } from "../ports/step-commit.ts";
import type { ServiceLimit } from "../projects/service-limits.ts";
import type { AbandonedCalls } from "./abandoned-calls.ts";
import type { CallAdmission } from "./call-admission.ts";
import type { CallLog } from "./call-log.ts";
import type { MailboxDependencies } from "./callback-mailboxes.ts";
import type { GateKeeper } from "./gates/gate-keeper.ts";
import type { ItemCalls } from "./item-calls.ts";
import type { RunningCallbacks } from "./running-callbacks.ts";

export interface EffectRunnerDependencies {
  readonly env: PlanEnvironment;
  /** Load chart versions before a call's policy is read from them. */
  readonly prepareCharts: (chartIds: readonly number[]) => Promise<void>;
  readonly store: EffectStore;
  readonly gates: GateKeeper;
  /** Used to write the dead letter of a call that succeeds after its saga has abandoned it. */
  readonly lanes: Pick<
    LaneStore,
    | "load"
    | "commit"
    | "findLedger"
    | "findLetter"
    | "findKeyCalls"
    | "findMembers"
    | "findPastLetters"
  >;
  /** Stores the events that callbacks and other code of XState machines send. */
  readonly intake: IntakeStore;
  readonly findOpenCalls: MailboxDependencies["findOpenCalls"];
  readonly logger: Logger;
  readonly concurrency: number;
  /** The limits whose calls take turns with the others for free slots. */
  readonly limits?: readonly ServiceLimit[];
  /** The worker's memory for work in flight; see `CallMemory`. Unlimited if absent. */
  readonly inFlightBytes?: number | undefined;
  /** The calls whose results are not committed yet. */
  readonly heldEffectIds?: () => readonly string[];
  /** Receives a call's final result, to be added to the instance's lane. */
  readonly onResult: (effect: EffectRecord, outcome: EffectOutcome) => void;
  /** Called when a call is rescheduled, with its delay, and with 0 when a message waits for its callback. */
  readonly onRescheduled: (delayMs: number) => void;
  /** Called when a call has become pending, or has been asked about after a hint. A further hint may have made it due. */
  readonly onParked?: (commit: StepCommit) => void;
  /**
   * Called when a suspected poison call is waiting for its turn, or when other work may resume. If absent, as on a
   * simulated clock, calls are never isolated.
   */
  readonly onSuspect?: () => void;
  /** Called when a slot is free and calls are waiting in the store. If absent, the caller polls `shouldClaim`. */
  readonly onBacklog?: () => void;
  /** Called when `deliverActions` may start an action, which needs no claim. If absent, the caller polls `shouldClaim`. */
  readonly onActionsWaiting?: () => void;
  /** Called when a claim may admit more calls to a limited service. */
  readonly onLimited?: () => void;
  /** Called when a call ends, whatever its outcome, and when there is room for calls for another reason. */
  readonly onEnded?: () => void;
  /** Used for call timeouts. Defaults to the system timers. */
  readonly timers?: Timers;
  /** Returns a number in [0, 1), for backoff jitter. */
  readonly random?: () => number;
}

/** What the attempts of calls share. */
export type CallRunDependencies = EffectRunnerDependencies & {
  readonly abandoned: AbandonedCalls;
  readonly callbacks: RunningCallbacks;
  readonly log: CallLog;
  readonly admission: CallAdmission;
  readonly items: ItemCalls;
  readonly heldDelayMs: () => number;
  /** Run the write of a late outcome that no running call awaits. A stop waits for it, and a failure is logged. */
  readonly trackLateWrite: (effect: EffectRecord, write: Promise<void>) => void;
  /** Whether uncommitted results have used up their memory. */
  readonly isShortOfMemory: () => boolean;
};
