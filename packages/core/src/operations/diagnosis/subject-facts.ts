import type { MatchedService } from "../../asyncapi/match-documents.ts";
import type { Chart } from "../../charts/chart.ts";
import type { LetterStanding } from "../../dead-letters/advise.ts";
import type { RejectedBy } from "../../dead-letters/failed-consumer.ts";
import type { Retry, Stop } from "../../kernel/display-status.ts";
import type { LedgerSummary } from "../../ledger/entries/ledger-summary.ts";
import type { SagaLedger } from "../../ledger/entries/saga-ledger.ts";
import type { DeclaredLimits } from "../../ports/call-limits.ts";
import type { GroupProgress } from "../../ports/item-groups.ts";
import type { LastLookup } from "../../ports/last-lookup.ts";
import type { LedgerEntry } from "../../ports/ledger-entry.ts";
import type { PendingTimes } from "../../ports/pending-calls.ts";
import type { PastCall } from "../../ports/records.ts";
import type { DeclaredKeys } from "../../projects/declared-keys.ts";
import type { RoundStanding } from "../../sagas/round-standing.ts";
import type { Arrival, Consequences, Exchange } from "../story/story-members.ts";
import type { RemainingEffect } from "./in-effect.ts";
import type { Position } from "./place.ts";
import type { Comparison } from "./usually.ts";

/** An instance, with the work that is stored for it. Error texts are masked. */
export interface InstanceFacts extends Position {
  readonly version: string;
  readonly chart: Chart;
  readonly status: string;
  readonly phase: string;
  readonly states: readonly string[];
  readonly revision: number;
  readonly correlationId: string;
  readonly startedAt: Date;
  readonly updatedAt: Date;
  /** The instance's pending and dead-lettered service calls. */
  readonly calls: readonly CallFacts[];
  /** The steps and calls that are being retried; absent if there are none. */
  readonly retries?: readonly (Retry & Pick<CallFacts, "isUnmarkedRefusal">)[] | undefined;
  /** The labels of the instance's running timers, such as `after.5000`. */
  readonly timers: readonly string[];
  /** When the earliest timer is due. */
  readonly timerDueAt?: Date | undefined;
  /** When the saga's `cancelAfterMs` elapses. */
  readonly cancelAt?: Date | undefined;
  /** Set if a timer is due, and waits for an intake. */
  readonly hasHeldTimer?: boolean | undefined;
  /**
   * The wake time that a sleeping saga computed. The saga's timer is due slightly later, because its delay is counted
   * from the commit.
   */
  readonly wakeAt?: Date | undefined;
  /** For an active saga at a step with `rounds`. */
  readonly round?: RoundStanding | undefined;
  /**
   * The events that caused a transition, each as `<seq> <id>` or just its id; undefined if part of the instance's
   * history has expired.
   */
  readonly consumed: readonly string[] | undefined;
  /** For an instance that has reached a final state: the cause of its last transition, unless that has expired. */
  readonly endedBy?: EndedBy | undefined;
  /** For such an instance, unless it is a saga: the transition that decided how it would end. */
  readonly turnedBy?: RecordedCause | undefined;
  /** The field `reason` in the data of that transition's event. For a saga: that of its `cancelAfterMs`, if that cancelled it. */
  readonly endReason?: string | undefined;
  /** Why the worker that owns the instance has no code for the instance's version. */
  readonly heldBecause?: string | undefined;
  /** Whether the instance is an active saga that has accepted a cancellation. */
  readonly isCancelling?: boolean | undefined;
  /** Whether the instance is a saga that had completed when an undo began to compensate it. */
  readonly isUndone?: true | undefined;
  /** Set for a saga that has ended because a step or a compensation failed. */
  readonly failure?: FailureFacts | undefined;
  /** For a completed saga: the `forEach` steps that tolerated items which did not succeed. */
  readonly tolerated?: readonly ToleratedStep[] | undefined;
  /** Set for a saga that was cancelled, and has run its compensations. */
  readonly cancellation?: FailureFacts | undefined;
  /** Set for a failed saga that a parent started. */
  readonly isChild?: boolean | undefined;
  /** Set for a saga that has failed or was cancelled, or whose family has a dead letter. */
  readonly ledger?: readonly LedgerEntry[] | undefined;
  /** What `ledger` was derived from, for the checks that advice must pass. Not masked, and never shown. */
  readonly reading?: SagaLedger | undefined;
  /** For a completed saga of the subject that has no parent. */
  readonly undoReading?: UndoReading | undefined;
  /** Of its follow-ups, masked, by the key of their ledger entry. */
  readonly lastLookups?: ReadonlyMap<string, LastLookup | undefined> | undefined;
  /**
   * What remains in effect of the `ledger` of one of the story's instances, or of a saga that such a machine has invoked.
   * A long list is cut.
   */
  readonly effects?:
    | { readonly listed: readonly RemainingEffect[]; readonly count: number }
    | undefined;
}

/** The cause of an instance's last transition. `event` is the chart's name for it. */
export interface EndedBy {
  readonly kind: "event" | "effect" | "timer" | "command";
  readonly event: string;
}

/** The cause of a transition. `id` and `seq` identify an event. */
export interface RecordedCause extends EndedBy {
  readonly revision: number;
  readonly id: string;
  readonly seq: string | null;
}

/** A `forEach` that succeeded although items did not. */
export interface ToleratedStep {
  readonly step: string;
  readonly failed: number;
  readonly total: number;
}

/** A child saga, and the latest call of its parent that ran or undid it. */
export interface ChildFacts {
  readonly parent: Position;
  readonly ref: string;
  readonly child: Position;
}

/** Why a saga failed, and what it undid. Errors are masked and include their causes. Steps may name items: `pay[0, 2]`. */
export interface FailureFacts extends LedgerSummary {
  /** The step that failed. Absent if a compensation failed after a cancellation, or if the history has expired. */
  readonly step?: string;
  readonly error?: string;
  /** Set if that step has `rounds`. */
  readonly round?: RoundStanding;
  /** Whether the compensation that failed was part of a cancellation. */
  readonly isCancelled?: boolean;
  readonly failedCompensation?: { readonly step: string; readonly error: string };
  /** Set if an operator has retried the failed compensation, and its service has definitely refused that. */
  readonly isRetryRefused?: true;
  /** The irreversible steps, and those that run a child saga. An operator can allow a restart to repeat them. */
  readonly repeatable: readonly string[];
}

/** A service call that has not returned. */
export interface CallFacts {
  readonly id: string;
  readonly ref?: string | undefined;
  readonly src: string;
  readonly isDead: boolean;
  readonly attempts: number;
  readonly error: string | undefined;
  /** The id of the event that led to it. */
  readonly causeId?: string | undefined;
  /** Set if any attempt may have taken effect, whatever the last error says. */
  readonly isInDoubt?: boolean | undefined;
  /** As on its last stored error. */
  readonly isUnmarkedRefusal?: true | undefined;
  /** Set until a worker starts its first attempt. */
  readonly isUnsent?: boolean | undefined;
  /** Set while the call is due but blocked by its service's limits. */
  readonly waiting?: LimitFacts | undefined;
  /** Set while the call waits for its provider to finish it. */
  readonly pending?: PendingTimes | undefined;
  readonly lastLookup?: LastLookup | undefined;
  /** Set if the child that the call waits for has stopped, even if the reader cannot see that child. */
  readonly childStop?: Stop | undefined;
  /** The child saga that the call runs or undoes. */
  readonly child?: Position | undefined;
  /** The progress of a `forEach`. Has a `total` if this call represents the whole group of items. */
  readonly items?: GroupProgress | undefined;
}

/**
 * A service's limits, and how much of each is in use. The limits are unknown until a worker has claimed calls of the
 * service.
 */
export interface LimitFacts {
  readonly declared: DeclaredLimits | null;
  readonly used: Readonly<Record<keyof DeclaredLimits, number>>;
}

/** An open dead letter. */
export interface LetterFacts {
  readonly id: string;
  readonly machineId: string | undefined;
  readonly subject: string;
  readonly consumer: string;
  /** Set for an imported message that failed in another service's queue or group than its source's. */
  readonly rejectedBy?: RejectedBy | undefined;
  readonly source: string;
  /** The dead-letter reason, such as `max_attempts`. */
  readonly reason?: string | undefined;
  readonly eventType: string;
  readonly effectId: string | undefined;
  readonly revision: number | undefined;
  readonly attempts: number;
  readonly error: string;
  /** Absent if the dead letter has no error, in which case `error` is its title. */
  readonly errorName?: string | undefined;
  /** If `error` reports that a transition failed: what the chart's code threw. */
  readonly thrown?: string | undefined;
  /** Its call, while that is dead-lettered, if it sends a key. Not masked, and never shown. */
  readonly deadCall?: PastCall | undefined;
  /** Set for an action whose replay needs force, because a later action of its instance has run. */
  readonly isOvertaken?: boolean | undefined;
  /** Set while an operator's retry of its call is running. */
  readonly isRetrying?: boolean | undefined;
  /** For an unknown outcome: its step or item, such as `pay[2]`. */
  readonly ref?: string | undefined;
  /** Set for the unknown outcome of a step that a replay cannot compensate. */
  readonly hasNoCompensation?: boolean | undefined;
  /** For the unknown outcome of a step that ran a child saga: the child's machine. */
  readonly childMachineId?: string | undefined;
  /** Set if any of its errors leaves the outcome unknown. */
  readonly isInDoubt?: boolean | undefined;
  /** What failed last, if the call has succeeded: the transition on its result, or a later retry. */
  readonly afterSuccess?: "transition" | "retry" | undefined;
  readonly differingFields?: readonly string[] | undefined;
  /** Set if it has failed again, and its service has definitely refused the latest attempt. */
  readonly isRetryRefused?: boolean | undefined;
  /** Read only for an event that a wait would compensate. */
  readonly earlierEvents?: LetterStanding["earlierEvents"];
  readonly lastSeenAt: Date;
}

/** An event that a machine has not processed yet. */
export interface DeliveryFacts extends Position {
  /** The event's type; undefined if the user's role may not see the event. */
  readonly type: string | undefined;
  readonly attempts: number;
  readonly error: string | undefined;
  /** The label of a due timer that waits for this event, because the event was stored first. */
  readonly waitingTimer?: string | undefined;
  /** Set if the event arrived before its instance started: the time at which it becomes a dead letter, in ISO 8601. */
  readonly keptUntil?: string | undefined;
}

/** A route of a machine. */
export interface RouteFacts {
  readonly topic: string;
  readonly type: string;
  readonly machineId: string;
  /** The chart's name for the event. */
  readonly event: string;
  /** Whether the instance key comes from `keyFrom`, in which case a producer may run under another subject. */
  readonly isKeyed: boolean;
  /** The route's own `keyFrom`, and its topic's. */
  readonly keyFrom?: string | null | undefined;
  readonly topicKeyFrom?: string | null | undefined;
}

/** A registered machine with its current chart. */
export interface MachineFacts {
  readonly machineId: string;
  readonly chart: Chart;
  /** The topic that the machine publishes to; undefined if an older worker registered the machine. */
  readonly topic: string | undefined;
  readonly hasWorker: boolean;
  readonly keys?: DeclaredKeys | undefined;
}

/** A consistent snapshot of everything that the diagnosis of one subject depends on. */
export interface SubjectFacts {
  readonly subject: string;
  /** Without it, the text does not say how long an instance has waited. */
  readonly readAt?: Date;
  /** The story that the subject belongs to: who began it, its subjects other than child sagas, and its dead letters. */
  readonly story?: {
    readonly subject: string;
    readonly subjects: readonly string[];
    readonly letterIds: ReadonlySet<string>;
    readonly namesakes: readonly Position[];
    readonly coincident?: readonly Position[] | undefined;
    /** The instances that also serve other stories. */
    readonly shared: readonly Position[];
    readonly arrivals: readonly Arrival[];
    readonly exchanges: readonly Exchange[];
    /** Of `subject`, which need not have begun the story. */
    readonly consequences: Consequences;
  };
  /** The subject's instances, those of its story and the `children` that exist, oldest first. */
  readonly instances: readonly InstanceFacts[];
  readonly letters: readonly LetterFacts[];
  /** The dead-lettered events of shared instances that are not part of the story. They count only if it needs one. */
  readonly sharedLetters?: readonly LetterFacts[];
  readonly deliveries: readonly DeliveryFacts[];
  /** The most recent events for the subjects of `instances`. */
  readonly events: readonly {
    readonly seq?: string;
    readonly id: string;
    readonly subject: string;
    readonly topic: string;
    readonly type: string;
    readonly source?: string;
    readonly machineId?: string | null;
    /** The revision of the instance that published it. */
    readonly revision?: number | null;
  }[];
  readonly routes: readonly RouteFacts[];
  /** The instances that need the result of a failed saga and are not among `instances`. Never shown. */
  readonly consumers?: readonly (Position & Pick<InstanceFacts, "status" | "states" | "chart">)[];
  readonly machines: readonly MachineFacts[];
  readonly observers: readonly {
    readonly name: string;
    readonly topic: string;
    readonly source?: string | null;
    readonly types: readonly string[];
    readonly finalTypes?: readonly string[];
  }[];
  /** The observers that are only called after an exchange, a topic or a routing key. */
  readonly unnamedSenders?: readonly string[];
  /** The services whose documents were imported. */
  readonly services?: readonly MatchedService[];
  /**
   * The types that relays, feeds and routes consume from each topic; null means all types. Loaded only while a saga
   * request is open.
   */
  readonly outlets?: readonly {
    readonly topic: string;
    readonly types: readonly string[] | null;
  }[];
  /** Events that a relay has not delivered yet, for the subjects of open saga requests. */
  readonly relaying?: readonly {
    readonly subject: string;
    readonly relay: string;
    readonly type: string | null;
  }[];
  /** Loaded only if the diagnosis would otherwise say no more than where the subject was last seen. */
  readonly comparison?: Comparison;
  /** The descendants that were read, which are those most likely to need an operator. */
  readonly children?: readonly ChildFacts[];
  /**
   * By dead letter id, the descendants that have no `reading` in `instances`, but a step that lacks an answer. Not masked,
   * and never shown.
   */
  readonly letterOwners?: ReadonlyMap<string, SagaLedger>;
  /** Whether the user's role is limited to some machines, in which case a producer may be hidden. */
  readonly isPartial: boolean;
}

/** The facts needed to predict whether a completed saga without a parent can be undone. Not masked, and never shown. */
export interface UndoReading {
  readonly own: SagaLedger;
  readonly descendants: readonly SagaLedger[];
  readonly finishedMsAgo: number;
  /** Whether `migrate --require` has excluded the workers that cannot undo. */
  readonly isEnabled: boolean;
}
