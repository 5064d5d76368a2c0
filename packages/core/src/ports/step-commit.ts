import type { ActorCall, ChildCall } from "../charts/logic.ts";
import type { TakenTransition } from "../charts/markers.ts";
import type { ErrorRecord, NewDeadLetter } from "../dead-letters/letter.ts";
import type { MessageVersion, StoredEdit } from "../dead-letters/letter-edits.ts";
import type { Envelope } from "../envelope/envelope.ts";
import type { Receipt } from "../inbox/receipt.ts";
import type { MachineEvent } from "../instances/machine-events.ts";
import type { JsonObject, JsonValue } from "../kernel/json.ts";
import type { Priority } from "../kernel/priority.ts";
import type { AbandonedEnding } from "./abandoned-ending.ts";
import type { ChildSettlement } from "./child-calls.ts";
import type { HandRecords } from "./hand-record.ts";
import type { ItemOfGroup, ItemSettlement } from "./item-groups.ts";
import type { PreStartEvent } from "./kept-events.ts";
import type { KeyNote } from "./key-notes.ts";
import type { PendingSettlement } from "./pending-calls.ts";
import type { AnswerWrite } from "./stored-answer.ts";

/** An instance's lifecycle phase, for lists and counts. */
export type InstancePhase =
  | "running"
  | "compensating"
  | "completed"
  | "compensated"
  | "failed"
  | "cancelled";

/** The shard lease under which a delivery was read. A commit with a stale fencing token is rejected. */
export interface ShardFence {
  readonly shard: number;
  readonly token: string;
}

/**
 * How a commit settles the work that caused it. Each settlement expects its row to be unchanged. If the row has
 * changed, another writer settled it first, and the whole commit is rolled back.
 */
export type Settlement =
  | ItemSettlement
  | ChildSettlement
  | PendingSettlement
  | {
      readonly kind: "delivery-done";
      readonly deliveryId: string;
      readonly fence: ShardFence;
      /** Whether the delivery repeats an erased event, in which case the delivery's event is deleted too. */
      readonly isErased?: boolean;
    }
  | {
      readonly kind: "delivery-retry";
      readonly deliveryId: string;
      readonly fence: ShardFence;
      readonly attempts: number;
      readonly delayMs: number;
      readonly errors: readonly ErrorRecord[];
    }
  | {
      readonly kind: "effect-done";
      readonly effectId: string;
      readonly token: string;
      readonly output: JsonValue;
    }
  | {
      readonly kind: "effect-failed" | "effect-dead";
      readonly effectId: string;
      readonly token: string;
      readonly errors: readonly ErrorRecord[];
    }
  | {
      /**
       * An operator ends a call, which must still have the given `status`. A result that arrives later does not step
       * the instance. If the call is a `forEach` group, its waiting items are deleted.
       */
      readonly kind: "effect-cut";
      readonly effectId: string;
      readonly status: "pending" | "dead";
      /** Set when a worker ends an item that it did not start, which it may do only under its lease. */
      readonly token?: string;
    }
  | {
      /** Moves the instance's pending call with this ref, if it has one, to `WITHDRAWN_QUEUE` and makes it due. */
      readonly kind: "effect-withdrawn";
      readonly ref: string;
    }
  | {
      /** Revives the instance's dead-lettered call with this ref, if it has one; see `ENDING`. */
      readonly kind: "effect-revived";
      readonly ref: string;
      /** Leaves the call untouched unless it `endsInRefusal` or `neverConnected`, so that repairs keep finding it dead-lettered. */
      readonly onlyIfRefused?: true | undefined;
    }
  | {
      /** Makes a pending call due, unless a worker has claimed it since it had this token. */
      readonly kind: "effect-due";
      readonly effectId: string;
      readonly token: string;
    }
  | {
      /** Appends a note to a call, as `recordKeyNote` does. */
      readonly kind: "effect-noted";
      readonly effectId: string;
      readonly note: KeyNote;
    }
  | {
      /** Stores a failed call as abandoned, with the ending `timed-out` unless a higher one is known. */
      readonly kind: "effect-abandoned";
      readonly effectId: string;
    }
  | {
      /** Marks an abandoned call as decided, unless its stored ending ranks above `ending` in `ABANDONED_ENDINGS`. */
      readonly kind: "effect-reported";
      readonly effectId: string;
      readonly ending: AbandonedEnding;
    }
  | {
      /** Makes a timer due, unless it has fired or was set again. */
      readonly kind: "timer-due";
      readonly ref: string;
      readonly revision: number;
    }
  | {
      /** Writes nothing. Expects the instance to have this revision, for a commit whose plan has read it. */
      readonly kind: "instance-unchanged";
      readonly machineId: string;
      readonly subject: string;
      readonly revision: number;
    }
  | {
      /** Replaces an instance's records of what was undone by hand, without a new revision. */
      readonly kind: "entries-recorded";
      readonly machineId: string;
      readonly subject: string;
      readonly undoneByHand: HandRecords;
    }
  | { readonly kind: "timer-fired"; readonly ref: string; readonly revision: number }
  | {
      readonly kind: "command-finished";
      readonly commandId: string;
      readonly status: "done" | "refused" | "failed";
      readonly result: object;
    }
  | {
      /** Restarts a dead-lettered call. Its command stays open until the call ends. */
      readonly kind: "effect-again";
      readonly effectId: string;
      readonly commandId: string;
      readonly progress: object;
      readonly replay: ReplayOrigin;
    }
  | {
      /** Lets the same commit end a dead-lettered call for a lookup, unless a command has changed the call since it was read. */
      readonly kind: "effect-reopened";
      readonly effectId: string;
      readonly expectedCommandId: string | undefined;
      readonly commandId: string;
      readonly replay: ReplayOrigin;
    }
  | {
      /** A command stays open until the call that the commit creates for it ends. */
      readonly kind: "command-waits";
      readonly commandId: string;
      readonly progress: object;
    }
  | {
      readonly kind: "command-concluded";
      readonly commandId: string;
      readonly outcome: string;
      readonly error?: Pick<ErrorRecord, "name" | "message">;
    }
  | {
      /** Stores a further operator command, which resumes another instance of the family in that instance's lane. */
      readonly kind: "resume-requested";
      readonly commandId: string;
      readonly target: { readonly machineId: string; readonly subject: string };
      readonly parameters: JsonObject;
      readonly actor: string;
      readonly reason: string;
    }
  | {
      readonly kind: "letter-resolved";
      readonly letterId: string;
      readonly resolution: string;
      /** Leave the dead letter open if it has more occurrences than this by now. */
      readonly occurrences?: number;
    }
  | {
      /** Replaces a dead letter's message with the version that a replay has sent. Without `edit`, that is the original. */
      readonly kind: "letter-edited";
      readonly letterId: string;
      readonly message: MessageVersion;
      readonly edit?: StoredEdit | undefined;
    }
  | {
      /** Records that a replay has published a compensating command for this occurrence of a dead letter. */
      readonly kind: "letter-sent";
      readonly letterId: string;
      readonly occurrence: number;
    }
  | {
      readonly kind: "letters-of-effect-resolved";
      readonly effectId: string;
      /** Default: the work key of the call's own failure. */
      readonly workKey?: string;
      readonly resolution: string;
    }
  | {
      /** Resolves the instance's dead letters of states that a timer entered, if they were written in one of `left`, and in none of `kept`. */
      readonly kind: "letters-of-states-resolved";
      readonly left: readonly string[];
      readonly kept: readonly string[];
      /** Of the step that leaves them. Dead letters from this revision on stay open. */
      readonly revision: number;
      readonly resolution: string;
    };

/** The operator command behind a retried call, for the audit entry written when the call ends. */
export interface ReplayOrigin {
  /** The call's dead letter, which is resolved when the call succeeds. */
  readonly letterId?: string;
  /** The action recorded in the audit entry; defaults to a replay of the dead letter `letterId`. */
  readonly action?: string;
  readonly target?: string;
  readonly actor: string;
  readonly reason?: string;
  /** The revision of the call's failed child saga, if the call is to restart it from there. */
  readonly restartsChildAt?: number;
  /** When the operator answered that the call's idempotency key had had no effect. Its lifetime then begins again. */
  readonly checkedAt?: string;
  /** Set if the call is to end without being sent again, because its saga must compensate. */
  readonly isEnding?: true;
}

/** The instance row to write. An `expectedRevision` of 0 creates it. */
export interface InstanceWrite {
  readonly expectedRevision: number;
  readonly revision: number;
  readonly chartId: number;
  readonly status: "active" | "done" | "cancelled";
  readonly phase: InstancePhase;
  readonly states: readonly string[];
  readonly snapshot: JsonValue;
  readonly correlationId: string;
  /** For a new instance whose start waited in the queue: the `acceptedAtMs` of that delivery. */
  readonly acceptedAtMs?: number;
}

/** One committed step, as the timeline shows it. */
export interface HistoryWrite {
  readonly revision: number;
  readonly chartId: number;
  readonly causeKind: "event" | "effect" | "timer" | "command";
  readonly causeId: string;
  /** The `eventSeq` of the delivery that caused the step. */
  readonly causeSeq?: string;
  /**
   * The time that `engineNow()` returned during the step; absent if an earlier release wrote the step, or if the step
   * ran no machine code.
   */
  readonly timeMs?: number;
  readonly event: string;
  readonly transitions: readonly TakenTransition[];
  readonly entered: readonly string[];
  readonly states: readonly string[];
  readonly phase: InstancePhase;
  readonly snapshot: JsonValue;
}

/** A service call or side-effect action to be run after the commit. */
export interface EffectWrite {
  readonly revision: number;
  readonly ref: string;
  readonly kind: "invoke" | "action";
  readonly src: string;
  readonly call: EffectCall;
  /** The chart version of the call's instance. Needed only if the commit does not write the instance. */
  readonly chartId?: number;
  /**
   * Set if the call's service has a limit. The call is then written into `queue` without a lease, and runs when a claim
   * admits it.
   */
  readonly isQueued?: true;
  readonly queue?: string;
  readonly idempotencyKey: string;
  /**
   * The envelope that caused the call. It is also the cause of follow-up work, and is shown in the call's dead letter.
   */
  readonly causeEventId: string;
  /** The length of the causation chain up to `causeEventId`. */
  readonly causeDepth: number;
  /** The operator command that ends with this call. */
  readonly commandId?: string;
  readonly replay?: ReplayOrigin;
}

/** A service's arguments, fixed when the step commits. */
export interface EffectCall {
  readonly input: JsonValue;
  readonly params?: JsonValue;
  readonly event: MachineEvent;
  readonly context: JsonObject;
  /** Details of the actor call. Set only for XState machines. */
  readonly actor?: ActorCall;
  /** The child saga that the call runs or undoes. Releases before 0.5 did not store it. */
  readonly child?: ChildCall;
  /** Identifies the call's item and group. Set only for an item of a `forEach`. */
  readonly forEach?: ItemOfGroup;
  /** Failed attempts of a saga step before this call; the service's `attempt` continues from them. */
  readonly earlierAttempts?: number;
  /** For a machine's call that a resume has repeated: the revision of the first call with its idempotency key. */
  readonly keyRevision?: number;
  /**
   * The progress that an earlier attempt saved. It is stored separately from the call, and added when the call is read.
   */
  readonly progress?: JsonValue;
  /** For a saga's compensation: the idempotency key of the step's call. */
  readonly stepIdempotencyKey?: string;
  /** For the group of a `forEach`: the idempotency keys of items that a restart carries over. */
  readonly reusedItemKeys?: readonly string[];
  /** Set if the call's saga inherits `unrecognizedErrors: "unknown"` from its parent. */
  readonly distrustsErrors?: true | undefined;
  /** Set if the call's saga inherits `pauseOn: "programming-error"` from its parent. */
  readonly pausesOnBugs?: true | undefined;
  /** Set if a restart carried the call's key over, so that the call finds the failed run's child saga, and restarts it. */
  readonly restartsChild?: true;
  /** Set if an earlier call had this idempotency key, and this call is not merely the next attempt of a step. */
  readonly repeatsKey?: true;
  /** Set instead of `repeatsKey` if the call fails with its key's earlier refusal, without being sent. */
  readonly repeatsRefusal?: true;
  /** For the compensation of a `forEach`: by the key of an item, that of an earlier compensation which it repeats. */
  readonly undoKeys?: Readonly<Record<string, string>>;
  /** Set if a provider may have contradicted a step of the call's saga, so that its history is read before each attempt. */
  readonly reliesOnOperator?: true;
  /** What release 0.7 stored instead, for a compensation. */
  readonly followsRestart?: true;
  /** Set if the code that planned the call has a lookup, and so sends the reference that the lookup searches for. */
  readonly hasLookup?: true;
  /** For an operator's lookup, which is stored as an action: the call that it asks about. */
  readonly asks?: {
    readonly effectId: string;
    readonly ref: string;
    readonly revision: number;
    readonly attempts: number;
    /** Release 0.6 did not store it. */
    readonly errorCount?: number;
    /** Of the dead letter, when the lookup was requested. */
    readonly occurrences: number;
    /** Whether the saga still waits for the call. */
    readonly isPaused: boolean;
    /** Set if the engine asks by itself, until an accepted call ends. It has the fields that must not be the lookup's own. */
    readonly followUp?: Pick<EffectWrite, "kind"> &
      Pick<EffectCall, "stepIdempotencyKey" | "replays">;
  };
  /** For a compensation that a replay runs as a side effect: the replayed dead letter. */
  readonly replays?: {
    readonly workKey: string;
    readonly occurrences: number;
    /** Set if the step's late success was known by then. */
    readonly isAfterSuccess?: true;
    /** With `isAfterSuccess`: how many of the step's late responses preceded this key. Release 0.6 did not store it. */
    readonly lateResponseCount?: number;
  };
  /** The correlation id of its cause. If absent, the instance's applies. */
  readonly correlationId?: string;
  /** The causing envelope's trace, as a W3C `traceparent`. Work caused by the result joins that trace. */
  readonly traceparent?: string;
  /** The priority of the call's instance. */
  readonly priority?: Priority | undefined;
}

export interface TimerWrite {
  /** Set for the timer of an event that waits for its instance. A commit that creates the instance must settle the timer. */
  readonly preStartEvent?: PreStartEvent;
  /**
   * The ref of the call whose timeout this timer is, if any. Such a timer pauses while the call waits to start. If the
   * call is in a queue, it restarts with each attempt.
   */
  readonly callRef?: string;
  readonly revision: number;
  readonly ref: string;
  readonly event: string;
  readonly label: string;
  readonly state: string;
  readonly delayMs: number;
  readonly causeEventId: string;
  /** The length of the causation chain up to `causeEventId`. */
  readonly causeDepth: number;
  /** The correlation id of its cause. If absent, the instance's applies. */
  readonly correlationId?: string;
  /** The trace of the step that sets the timer, as a W3C `traceparent`. Firing the timer joins that trace. */
  readonly traceparent?: string;
}

/** An envelope a step publishes. */
export interface EventWrite {
  readonly topic: string;
  /** The revision of the step that publishes the envelope, if any. */
  readonly revision?: number;
  readonly envelope: Envelope;
  /** The same event with its real data, which the machines of the publisher's project receive instead. */
  readonly unmasked?: Envelope;
}

/** One entry for the audit chain. */
export interface AuditEntry {
  readonly actor: string;
  readonly action: string;
  readonly target: string;
  readonly reason?: string;
  readonly outcome: string;
  readonly detail: JsonObject;
}

/** Names a member of a family; see `ifUnchanged`. */
export interface MemberKey {
  readonly machineId: string;
  readonly subject: string;
  /** For an ancestor: the idempotency key of the calls that run its child. Of its records, only those calls are read, if they are open. */
  readonly callKey?: string | undefined;
}

/** What must be unchanged for a commit to be written. */
export interface CommitConditions {
  /** The lease under which a command was claimed. */
  readonly fence?: ShardFence | undefined;
  /** The dead letter that a command names. */
  readonly letter?:
    | { readonly id: string; readonly occurrences: number; readonly resolution?: string }
    | undefined;
  readonly members: readonly (MemberKey & { readonly version: string })[];
  /** The subject of the members' root. Commits with the same one wait for each other. */
  readonly root?: string | undefined;
}

/** Everything that one work item writes, atomically. */
export interface StepCommit {
  readonly machineId: string;
  readonly subject: string;
  readonly settlements: readonly Settlement[];
  /** Set by `ifUnchanged`, for a repair or a late answer. */
  readonly conditions?: CommitConditions;
  /** The event that starts the instance, if it is not stored yet. The commit checks the fence, as a settlement would. */
  readonly start?: EventWrite & { readonly text: string; readonly fence: ShardFence };
  readonly receipt?: Receipt;
  /** The receipts of the events that arrived before the instance that this commit creates. */
  readonly preStartReceipts?: readonly Receipt[];
  /** Set if a client waits for the answer to the delivery that the commit settles. */
  readonly answer?: AnswerWrite;
  readonly instance?: InstanceWrite;
  readonly history?: HistoryWrite;
  /** The snapshot before the step, so that a store can keep only what changed. */
  readonly previousSnapshot?: JsonValue;
  readonly events: readonly EventWrite[];
  readonly effects: readonly EffectWrite[];
  /** Refs of pending calls whose state was exited. */
  readonly cancelledEffects: readonly string[];
  readonly timers: readonly TimerWrite[];
  readonly cancelledTimers: readonly string[];
  readonly deadLetters: readonly NewDeadLetter[];
  readonly audit: readonly AuditEntry[];
}

/** Whether `next` holds the step that directly follows the step in `commit`, for the same instance. */
export function isNextStep(commit: StepCommit | undefined, next: StepCommit | undefined): boolean {
  return (
    commit?.instance !== undefined &&
    next?.instance?.expectedRevision === commit.instance.revision &&
    next.subject === commit.subject &&
    next.machineId === commit.machineId
  );
}

/** The settlement that ends an operator's command with its report. */
export function commandFinished(
  { id: commandId }: { readonly id: string },
  status: "done" | "refused" | "failed",
  result: object,
): Settlement {
  return { kind: "command-finished", commandId, status, result };
}

/** Build a commit that only settles the work that caused it, without stepping an instance. */
export function settleOnly(
  lane: { readonly machineId: string; readonly subject: string },
  settlements: readonly Settlement[],
  extra: Partial<StepCommit> = {},
): StepCommit {
  return {
    machineId: lane.machineId,
    subject: lane.subject,
    settlements,
    events: [],
    effects: [],
    cancelledEffects: [],
    timers: [],
    cancelledTimers: [],
    deadLetters: [],
    audit: [],
    ...extra,
  };
}
