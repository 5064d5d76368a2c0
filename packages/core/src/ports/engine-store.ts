import type { LetterEvidence } from "../dead-letters/evidence.ts";
import type { InputReport } from "../dead-letters/input-report.ts";
import type { ErrorRecord } from "../dead-letters/letter.ts";
import type { RecentReceipt, StoredReceipt } from "../inbox/receipt.ts";
import type { JsonObject, JsonValue } from "../kernel/json.ts";
import type { ServiceLimit } from "../projects/service-limits.ts";
import type { Subscription } from "../projects/subscriptions.ts";
import type { AbandonedCall } from "./abandoned-call.ts";
import type { AbandonedEnding } from "./abandoned-ending.ts";
import type { DeferredCall, PermitReport, QueuedCall } from "./call-limits.ts";
import type { DueCalls } from "./due-calls.ts";
import type { FirstStart } from "./first-start.ts";
import type { GateKey } from "./gates.ts";
import type { ImportedLetterStore } from "./imported-letter-store.ts";
import type { HeldTimers } from "./intake-store.ts";
import type { ItemStore } from "./item-groups.ts";
import type { PreStartEvent } from "./kept-events.ts";
import type { Found, KeyNote } from "./key-notes.ts";
import type { LaterWork } from "./later-work.ts";
import type { LedgerEntry } from "./ledger-entry.ts";
import type { NextAction } from "./ordered-actions.ts";
import type {
  ChartRecord,
  CommandRecord,
  DeliveryRecord,
  EarlierCall,
  EffectRecord,
  FamilyMember,
  InstanceRecord,
  InstanceWork,
  KeyCall,
  LateReport,
  LetterRecord,
  PastAction,
  PastLetter,
  RevisionRecord,
  RouteRecord,
  TimerRecord,
} from "./records.ts";
import type { MemberKey, ShardFence, StepCommit } from "./step-commit.ts";

/** Identifies one instance. */
export interface InstanceKey {
  readonly machineId: string;
  readonly subject: string;
}

export interface ReceiptKey {
  readonly scope: string;
  readonly key: string;
}

/** The instances and receipts for a batch of work, read together. */
export interface LoadedWork {
  instance(key: InstanceKey): InstanceRecord | undefined;
  receipt(key: ReceiptKey): StoredReceipt | undefined;
  /** For an instance that does not exist: the events that wait for it, oldest first. The commit that creates it checks them. */
  preStartEvents(key: InstanceKey): readonly PreStartEvent[];
  /** For an instance that does not exist: the tag that its keys would get. The commit that creates it checks the tag. */
  keyTag(key: InstanceKey): string | undefined;
  /** Whether an instance exists but was not loaded, because of the size limit that the caller gave. */
  isLeftOut(key: InstanceKey): boolean;
}

/** What a commit wrote. */
export interface CommittedSteps {
  /** The service calls created, leased to this worker. */
  readonly effects: readonly EffectRecord[];
  /** Whether the published events created deliveries for this project. */
  readonly hasDeliveries: boolean;
}

/** Selects the pending deliveries to read. */
export interface DeliveryRequest {
  readonly shards: readonly ShardFence[];
  readonly exceptIds: readonly string[];
  readonly limit: number;
  /** The lanes to read; defaults to all lanes. A lane's `machineId` is the name of its machine or relay. */
  readonly lanes?: LaneChoice;
  /**
   * If set, the same round trip also claims the deliveries that it reads, together with these ids, as {@link
   * LaneStore.holdDeliveries} does, and returns the deliveries' instances. Meant for a few deliveries that are handled
   * immediately.
   */
  readonly claimWith?: readonly string[];
  /** Larger envelopes are left to {@link LaneStore.readEnvelopes}. */
  readonly envelopeBytesMax?: number | undefined;
}

/** Selects either only the named lanes, or all lanes except those. */
export interface LaneChoice {
  readonly kind: "only" | "except";
  readonly names: readonly InstanceKey[];
}

/** Reading and committing lane work. Every implementation passes `laneStoreContract`. */
export interface LaneStore {
  /**
   * Pending deliveries of the given shards whose leases are still held, excluding `exceptIds`, in id order from the
   * oldest. Each read is one snapshot: if it sees a delivery, it sees all earlier ones of that lane. Resuming from a
   * cursor would break this, because a row with a lower id may commit late and be overtaken by a later row of its lane.
   *
   * Reading claims nothing. The shard lease gives ownership, and {@link holdDeliveries} records which deliveries a
   * crash may be attributed to.
   */
  readDeliveries(request: DeliveryRequest): Promise<readonly DeliveryRecord[]>;

  /**
   * The envelopes of the first of these deliveries, in the same order, up to and including the one that reaches
   * `bytesMax`. An entry is undefined if its delivery no longer exists.
   */
  readEnvelopes(ids: readonly string[], bytesMax: number): Promise<readonly (string | undefined)[]>;

  /** Record which deliveries this worker may be handling, replacing its previous claim. */
  holdDeliveries(ids: readonly string[], alone: boolean): Promise<void>;

  /**
   * @param bytesMax - once the loaded snapshots reach this size, the store may leave out further instances; see
   *   {@link LoadedWork.isLeftOut}. It loads at least one.
   */
  load(
    instances: readonly InstanceKey[],
    receipts: readonly ReceiptKey[],
    bytesMax?: number,
  ): Promise<LoadedWork>;

  /** The {@link LoadedWork.keyTag} of a subject that has never had an instance, as of the last heartbeat. */
  firstKeyTag(): string | undefined;

  /**
   * Write commits in one transaction and lease the effects they create to this worker. If several commits belong to one
   * lane, they must be adjacent in the list and be consecutive steps of an existing instance. Such commits must not set
   * timers or cancel anything, and may settle only their own delivery or call.
   *
   * @throws {CommitConflictError} if any part conflicts with the stored state; nothing was written
   * @throws {StoreUnavailableError} if the store is unreachable. The commit may or may not have been written, and
   *   repeating it conflicts if it was.
   */
  commit(commits: readonly StepCommit[]): Promise<CommittedSteps>;

  /**
   * Due timers of the given shards, soonest first. A timer's `deliveries` is incremented the first time that this
   * worker reads it. Timers that another transaction is settling may be omitted.
   *
   * A timer is left out, although it counts towards `limit`, while its instance has a pending event that was stored
   * before the timer was due. A scheduled event counts as stored when it became due, whether or not it has been
   * published. Later events are marked by {@link DeliveryRecord.waitsForTimer}.
   *
   * @param after - return only timers after this position
   * @param held - the timers that do not count as due yet
   */
  dueTimers(
    shards: readonly number[],
    limit: number,
    after?: TimerPlace,
    held?: readonly HeldTimers[],
  ): Promise<TimerPage>;

  /**
   * Mark the start or end of firing a timer in isolation. The start counts an attempt and the end takes that count
   * back, so the attempt stays counted only if the worker dies. Does nothing if the timer was deleted or reset.
   */
  countTimerTry(timer: TimerRecord, change: "begins" | "is over"): Promise<void>;

  /**
   * The envelope with this id, as it was sent. Different events may share an id: `use` selects among them, and nothing
   * is returned if several still match. Without `use`, the first envelope is returned.
   */
  findEnvelope(envelopeId: string, use?: EnvelopeUse): Promise<string | undefined>;

  /**
   * The types of the events that followed a relay's or feed's dead letter on its topic and subject, apart from those that
   * are pending or dead-lettered for the same consumer.
   */
  findOvertakingTypes(letter: LetterRecord): Promise<readonly string[]>;

  /** The latest receipts of a scope whose `result.event` is this name, newest first. */
  findRecentReceipts(scope: string, event: string): Promise<readonly RecentReceipt[]>;

  /** The event that gave an existing instance its input. */
  findFirstStart(key: InstanceKey, startEvent: string | undefined): Promise<FirstStart>;

  /** A saga's ledger; undefined for any other instance. */
  findLedger(key: InstanceKey): Promise<readonly LedgerEntry[] | undefined>;
  /** A dead letter that the ledger names. */
  findLetter(letterId: string): Promise<LetterRecord | undefined>;
  /** The dead letters that a saga's ledger depends on, oldest first. */
  findPastLetters(key: InstanceKey): Promise<readonly PastLetter[]>;
  /** An instance's calls with these idempotency keys, oldest first. */
  findKeyCalls(key: InstanceKey, idempotencyKeys: readonly string[]): Promise<readonly KeyCall[]>;
  /** One member for each key, in order. */
  findMembers(keys: readonly MemberKey[]): Promise<readonly FamilyMember[]>;
}

/**
 * Identifies an envelope by where it was used: either by an instance that had handled it by the given revision, or by
 * the dead letter of its delivery.
 */
export type EnvelopeUse =
  | { readonly machineId: string; readonly subject: string; readonly revision: number }
  | {
      readonly workKey: string;
      /** If given, the envelope is returned as this machine received it, which may be unmasked. */
      readonly machineId?: string | undefined;
      readonly subject: string;
      readonly topic?: string | undefined;
      readonly eventType: string;
    };

/** An opaque cursor into the timers, in due order. Only the store that returned it interprets it. */
export interface TimerPlace {
  /** The timer's due time, as text in the store's full precision. */
  readonly dueAt: string;
  readonly machineId: string;
  readonly subject: string;
  readonly ref: string;
}

/** One page of due timers. */
export interface TimerPage {
  readonly timers: readonly TimerRecord[];
  /** Where the read stopped, if it reached its limit and more may remain. */
  readonly cutAt: TimerPlace | undefined;
  /** Whether due timers were left out because they wait for earlier work of their instances. */
  readonly hasWaiting?: boolean;
}

/** Leases of service calls. */
export interface EffectStore extends ItemStore {
  /**
   * Lease due, unleased calls in the given shards, and count the attempt that is about to begin. An expired lease
   * counts as a crash, and its unfinished attempt counts only if the call ran in isolation.
   *
   * @param except - services whose queues are left to `claimLimited`
   * @param bytesMax - once the JSON of the claimed calls reaches this size, the store may claim no more
   * @param largeLimit - how many of them may be calls that were deferred as large; default `limit`
   * @param only - which of the calls of `listDueCalls` to claim, the earliest of each kind; default the earliest of all
   */
  claimEffects(
    shards: readonly number[],
    limit: number,
    except?: readonly ServiceLimit[],
    bytesMax?: number,
    largeLimit?: number,
    only?: readonly DueCalls[],
  ): Promise<readonly EffectRecord[]>;
  /** Count the claimable calls that have no declared limit, up to `countMax` of each kind, earliest kind first. */
  listDueCalls(shards: readonly number[], countMax: number): Promise<readonly DueCalls[]>;
  /**
   * Undo the leases of calls that could not start. They keep their due times, and the timeouts of their saga steps pause
   * until they are claimed.
   */
  deferCalls(calls: readonly DeferredCall[]): Promise<void>;
  /**
   * Like `claimEffects`, but for the queues of one service, within its limits and atomically across workers. It takes
   * the oldest calls of any shard, round-robin across keys.
   *
   * @param onNext - receives the time after which another claim may admit more, if that is known
   */
  claimLimited(
    service: ServiceLimit,
    limit: number,
    onNext?: (delayMs: number) => void,
    bytesMax?: number,
  ): Promise<readonly EffectRecord[]>;
  /** Whether calls of a limited service are due and not leased. */
  hasQueuedCalls(service: ServiceLimit): Promise<boolean>;
  /** Move leased calls into queues, without counting their attempt or changing their due time. */
  queueCalls(calls: readonly QueuedCall[]): Promise<void>;
  /** Renew or end the permits that `claimLimited` granted. A permit that is not renewed ends with its lease. */
  reportPermits(permits: readonly PermitReport[]): Promise<void>;
  /**
   * Store the progress of a running call.
   *
   * @returns false, and stores nothing, if the attempt no longer holds the call's lease
   */
  saveProgress(effect: EffectRecord, progress: JsonValue): Promise<boolean>;
  /** The latest progress saved by the `call.earlierAttempts` previous calls of the same saga step. */
  findEarlierProgress(effect: EffectRecord): Promise<JsonValue | undefined>;
  /** The earliest pending action of each of these instances that has one; see `isOrderedAction`. */
  findNextActions(instances: readonly InstanceKey[]): Promise<readonly NextAction[]>;
  /** Return the ids of those given calls whose subjects are outside these shards. */
  findOutside(ids: readonly string[], shards: readonly number[]): Promise<readonly string[]>;
  /**
   * Re-lease the calls that this worker already holds, excluding `exceptIds`. No attempt is counted, because the one
   * counted with the original lease never began.
   */
  reclaimEffects(request: {
    readonly lanes: LaneChoice;
    readonly exceptIds: readonly string[];
  }): Promise<readonly EffectRecord[]>;
  /**
   * Mark or unmark a call as running in isolation. If the worker dies while the call is marked, the crash counts as an
   * attempt of this call, and is not counted against the worker's other calls.
   *
   * @returns whether this worker still holds the call
   */
  markAlone(effectId: string, alone: boolean): Promise<boolean>;
  /**
   * Extend the leases of these calls.
   *
   * @returns the ids that are still leased; the others were taken over or have ended
   */
  renewEffects(ids: readonly string[]): Promise<readonly string[]>;
  /**
   * Release a call, to be retried after a delay.
   *
   * @param gate - set if the call counts as waiting for its service meanwhile
   */
  rescheduleEffect(
    effect: EffectRecord,
    delayMs: number,
    errors: readonly ErrorRecord[],
    gate?: GateKey,
  ): Promise<void>;
  /**
   * Record a result that arrived after the call's state was exited.
   *
   * @param ending - stores the call as abandoned in the same write, due after `LATE_REPORT_MS`, so that any worker
   * reports the result if this one does not
   */
  recordLateResult(effectId: string, result: JsonObject, ending?: AbandonedEnding): Promise<void>;
  /**
   * Record a result that arrived after its attempt's timeout, whatever the call's status. This does not settle the
   * call: the next attempt may be in flight, and that attempt's result is the one that counts. The first late result is
   * stored as it is, and later results are appended to its `more` field.
   *
   * @param ending - as for `recordLateResult`
   */
  recordLateAnswer(effectId: string, answer: JsonObject, ending?: AbandonedEnding): Promise<void>;
  /**
   * Record what a lookup has found about a call, whatever its status.
   *
   * @param refusal - added to the call's errors
   * @param note - stored in the same write, as by `recordKeyNote`
   * @param ending - as for `recordLateResult`, unless the call is pending
   */
  recordLookup(
    effectId: string,
    found: Found,
    refusal?: ErrorRecord,
    note?: KeyNote,
    ending?: AbandonedEnding,
  ): Promise<void>;
  /** What a call's instance has done since; undefined if the call has been deleted. */
  findLaterWork(effectId: string, withinMs: number): Promise<LaterWork | undefined>;
  /** Store a call as abandoned and due, unless a higher ending is known. A commit does so for `effect-abandoned`, and for the attempted calls that it cancels. */
  noteAbandoned(effectId: string, ending: AbandonedEnding): Promise<void>;
  /**
   * The abandoned calls that are due, which become due again after `ABANDONED_RECHECK_MS`. A running one is due when its lease
   * expires. One that this worker has leased, and that is not among `heldIds`, is returned as stopped.
   */
  claimAbandoned(heldIds: readonly string[]): Promise<readonly AbandonedCall[]>;
  /** Mark an abandoned call as decided, provided that its ending has not changed. */
  endAbandoned(effectId: string, ending: AbandonedEnding): Promise<void>;
  /** Append a note to a call, whatever its status. */
  recordKeyNote(effectId: string, note: KeyNote): Promise<void>;
  /**
   * Release these calls without counting their attempt; they are due again after `delayMs`.
   *
   * @param interruption - added to the errors of calls that had started
   */
  releaseEffects(
    ids: readonly string[],
    delayMs?: number,
    interruption?: ErrorRecord,
  ): Promise<void>;
}

/** Operator commands, and the reads needed to execute them. */
export interface CommandStore {
  /**
   * Claim unclaimed commands for subjects of these shards, oldest first. Each then runs in its subject's lane. A
   * command whose target does not exist has no shard, so any worker may claim it.
   */
  claimCommands(shards: readonly number[], limit: number): Promise<readonly CommandRecord[]>;
  findLetter(letterId: string): Promise<LetterRecord | undefined>;
  /** Whether the audit log has a send of these dead letters with the outcome `unknown`, and no confirmed one after it. */
  isLastSendUnconfirmed(letterIds: readonly string[]): Promise<boolean>;
  /** When a job's dead letters were selected. */
  findSelectionTime(jobId: string): Promise<Date | undefined>;
  readonly imported: ImportedLetterStore;
  findEffect(effectId: string): Promise<(EffectRecord & { readonly status: string }) | undefined>;
  /**
   * An instance's pending work. Call it after loading the instance: any change in between then raises the revision, so
   * a commit based on both reads conflicts.
   */
  findWork(key: InstanceKey): Promise<InstanceWork>;
  /** The routes that other projects have registered for a topic. */
  listOtherRoutes(topic: string): Promise<readonly RouteRecord[]>;
  /** The instance as it was after a step, if that history is still retained. */
  findRevision(key: InstanceKey, revision: number): Promise<RevisionRecord | undefined>;
  /** For each ref, the last service call made up to a revision, and whether it had ended by then. */
  findCalls(
    key: InstanceKey,
    refs: readonly string[],
    upToRevision: number,
  ): Promise<readonly EarlierCall[]>;
  /** What is known of an unknown outcome, if that has changed, or it was reported again, since it was selected for this job. */
  findNewEvidence(jobId: string, letterId: string): Promise<LetterEvidence | undefined>;
  /** The latest late report of a command's dead letter. */
  findLateReport(commandId: string, letterId: string): Promise<LateReport | undefined>;
  /** The latest actions on these instances and their dead letters, newest first. */
  listLastActions(keys: readonly InstanceKey[]): Promise<readonly PastAction[]>;
  /** Release a claimed command for its shard's new owner. */
  releaseCommand(commandId: string): Promise<void>;
  finishCommand(
    commandId: string,
    status: "done" | "refused" | "failed",
    result: object,
  ): Promise<void>;
}

/** Worker registrations and shard leases. */
export interface WorkerStore {
  register(worker: WorkerRegistration): Promise<void>;
  /**
   * Send a heartbeat, renew this worker's shards, acquire free ones up to a fair share, and return the shards now held.
   * The shards and claims of dead workers are released, and the `deliveries` counters of their claimed deliveries are
   * incremented.
   */
  balance(request: { readonly release: readonly number[] }): Promise<{
    readonly shards: readonly ShardFence[];
    /** Shards held beyond the fair share, to be drained and released. */
    readonly surplus: readonly number[];
    /** The store's time, if it has its own clock. */
    readonly nowMs?: number;
  }>;
  /** Replace the stored status of this worker's dead-letter sources and intakes. */
  reportInputs(reports: readonly InputReport[]): Promise<void>;
  /**
   * Deregister, which releases everything that this worker holds immediately.
   *
   * @param stalledOn - what the worker is waiting for, if it leaves because it makes no progress
   */
  leave(stalledOn?: string): Promise<void>;
}

export interface WorkerRegistration {
  readonly host: string;
  readonly pid: number;
  readonly version: string;
  readonly machines: readonly { readonly machineId: string; readonly version: string }[];
  readonly backendPid?: number;
  /** The worker's share, such as `1/4`. A database refuses a worker whose share differs from its own. */
  readonly share?: string | undefined;
  /** For each chart version that has work but that this worker cannot run, the reason, keyed by chart id. */
  readonly missingVersions?: Readonly<Record<number, string>>;
  /** Set if it leaves once no work is due, as in a cron job. */
  readonly isSingleRun?: boolean | undefined;
}

/** Chart versions. */
export interface ChartStore {
  findChart(chartId: number): Promise<ChartRecord | undefined>;
  /** The most recently registered chart of a machine with this version name. */
  findVersion(machineId: string, version: string): Promise<ChartRecord | undefined>;
  /** The distinct names of a machine's versions, newest first; empty for an unknown machine. */
  listVersions(machineId: string): Promise<readonly string[]>;
  /** The ids of the project's charts that have running instances. */
  listRunningCharts(): Promise<readonly number[]>;
  /** The registered routes and relays. */
  listSubscriptions(): Promise<readonly Subscription[]>;
}
