import type { ReaderClaim } from "../../brokers/reader-lease.ts";
import { type Clock, systemClock } from "../../kernel/clock.ts";
import type { ServicePause } from "../../ports/gates.ts";
import type { HoldState, IntakeRecord, RecentMessages } from "../../ports/intake-store.ts";
import type { WorkCounts } from "../../ports/work-counts.ts";
import type { ScheduleState } from "../../schedules/schedule-state.ts";
import type {
  AbandonedCallRow,
  AuditRow,
  ChartRow,
  ClaimRow,
  CommandRow,
  DeliveryRow,
  EffectRow,
  EventRow,
  FeedCursorRow,
  FeedPositionRow,
  FeedRow,
  FeedStreamRow,
  GateRow,
  HistoryRow,
  InstanceRow,
  JobItemRow,
  JobRow,
  LetterRow,
  MachineRow,
  PermitRow,
  ReceiptRow,
  ScheduledEventRow,
  SelectionRow,
  ShardRow,
  SubscriptionRow,
  TimerRow,
  WorkerRow,
} from "./rows.ts";
import { createTable, type Journal, type Table } from "./table.ts";

/** The tables that all in-memory stores of one process share. */
export interface MemoryTables {
  readonly topics: Table<{
    readonly name: string;
    readonly project: string;
    readonly keyFrom?: string;
  }>;
  readonly subscriptions: Table<SubscriptionRow>;
  readonly charts: Table<ChartRow>;
  readonly machines: Table<MachineRow>;
  readonly events: Table<EventRow>;
  /** The first event with each id. For users' tests only: the engine reads `events`, because ids are not unique. */
  readonly eventsById: Table<EventRow>;
  /** Events that had no subscriber, kept until a run collects them to report them as ignored. */
  readonly untaken: Table<EventRow>;
  readonly scheduled: Table<ScheduledEventRow>;
  readonly schedules: Table<ScheduleState & { readonly project: string }>;
  readonly deliveries: Table<DeliveryRow>;
  readonly receipts: Table<ReceiptRow>;
  readonly instances: Table<InstanceRow>;
  readonly history: Table<HistoryRow>;
  readonly effects: Table<EffectRow>;
  /** An index of the pending and dead-lettered effects, so that a claim does not scan all effects. */
  readonly openEffects: Table<EffectRow>;
  /** By effect id. */
  readonly abandonedCalls: Table<AbandonedCallRow>;
  readonly permits: Table<PermitRow>;
  /** The queue that each limited service served last. */
  readonly lastQueues: Table<string>;
  /** By project, target and part. */
  readonly gates: Table<GateRow>;
  /** By project and target. */
  readonly pauses: Table<ServicePause & { readonly project: string }>;
  readonly timers: Table<TimerRow>;
  readonly shards: Table<ShardRow>;
  readonly workers: Table<WorkerRow>;
  readonly claims: Table<ClaimRow>;
  readonly letters: Table<LetterRow>;
  readonly commands: Table<CommandRow>;
  readonly audit: Table<AuditRow>;
  readonly selections: Table<SelectionRow>;
  readonly jobs: Table<JobRow>;
  readonly jobItems: Table<JobItemRow>;
  readonly feedStreams: Table<FeedStreamRow>;
  readonly feedPositions: Table<FeedPositionRow>;
  readonly feeds: Table<FeedRow>;
  readonly feedCursors: Table<FeedCursorRow>;
  /** These four are by project and intake. A reader without a worker was lost. */
  readonly intakeHolds: Table<HoldState>;
  readonly intakeRecords: Table<IntakeRecord>;
  readonly recentMessages: Table<RecentMessages>;
  readonly intakeReaders: Table<ReaderClaim & { readonly workerId?: string }>;
  /** By project and Kafka topic. */
  readonly topicPartitions: Table<number>;
  /** Work counters by machine id. */
  readonly workCounts: Table<WorkCounts>;
}

/** The id sequences. Like database sequences, they are not rolled back. */
export type Sequence = "event" | "scheduled" | "delivery" | "effect" | "permit" | "chart";

/** A database in process memory, shared by the stores of all its workers. */
export interface MemoryDatabase extends MemoryTables {
  readonly clock: Clock;
  nowMs(): number;
  next(sequence: Sequence): number;
  /** The value that {@link next} last returned; 0 before the first call. */
  last(sequence: Sequence): number;
  /** Run atomically; rolls back if it throws. Synchronous, so no intermediate state is visible. */
  transaction<Result>(run: () => Result): Result;
  /** Notify the project's listeners after the transaction commits. */
  wake(project: string): void;
  /** @returns a function that removes the listener */
  onWake(project: string, listener: () => void): () => void;
}

export interface MemoryDatabaseOptions {
  /** The clock for due times and expiry. */
  readonly clock?: Clock;
  /** Called before each single write; throwing rolls back its transaction. For fault injection. */
  readonly onWrite?: () => void;
}

/** An in-memory database for `memoryEngineStores`. */
export function createMemoryDatabase(options: MemoryDatabaseOptions = {}): MemoryDatabase {
  const { clock = systemClock, onWrite } = options;
  const undo: (() => void)[] = [];
  const woken = new Set<string>();
  const listeners = new Map<string, Set<() => void>>();
  const sequences = new Map<Sequence, number>();
  let depth = 0;

  const journal: Journal = {
    beforeWrite(takeBack) {
      onWrite?.();
      undo.push(takeBack);
    },
  };

  const announce = () => {
    const projects = [...woken];
    woken.clear();
    for (const project of projects) {
      for (const listener of listeners.get(project) ?? []) queueMicrotask(listener);
    }
  };

  return {
    ...createTables(journal),
    clock,
    nowMs: () => clock.now().getTime(),
    next(sequence) {
      const value = (sequences.get(sequence) ?? 0) + 1;
      sequences.set(sequence, value);
      return value;
    },
    last: (sequence) => sequences.get(sequence) ?? 0,
    transaction(run) {
      const start = undo.length;
      depth += 1;
      try {
        return run();
      } catch (error) {
        for (const takeBack of undo.splice(start).reverse()) takeBack();
        if (depth === 1) woken.clear();
        throw error;
      } finally {
        depth -= 1;
        if (depth === 0) {
          undo.length = 0;
          announce();
        }
      }
    },
    wake: (project) => woken.add(project),
    onWake(project, listener) {
      const all = listeners.get(project) ?? new Set();
      listeners.set(project, all.add(listener));
      return () => all.delete(listener);
    },
  };
}

function createTables(journal: Journal): MemoryTables {
  return {
    topics: createTable(journal),
    subscriptions: createTable(journal),
    charts: createTable(journal),
    machines: createTable(journal),
    events: createTable(journal),
    eventsById: createTable(journal),
    untaken: createTable(journal),
    scheduled: createTable(journal),
    schedules: createTable(journal),
    deliveries: createTable(journal),
    receipts: createTable(journal),
    instances: createTable(journal),
    history: createTable(journal),
    effects: createTable(journal),
    openEffects: createTable(journal),
    abandonedCalls: createTable(journal),
    permits: createTable(journal),
    lastQueues: createTable(journal),
    gates: createTable(journal),
    pauses: createTable(journal),
    timers: createTable(journal),
    shards: createTable(journal),
    workers: createTable(journal),
    claims: createTable(journal),
    letters: createTable(journal),
    commands: createTable(journal),
    audit: createTable(journal),
    selections: createTable(journal),
    jobs: createTable(journal),
    jobItems: createTable(journal),
    feedStreams: createTable(journal),
    feedPositions: createTable(journal),
    feeds: createTable(journal),
    feedCursors: createTable(journal),
    intakeHolds: createTable(journal),
    intakeRecords: createTable(journal),
    recentMessages: createTable(journal),
    intakeReaders: createTable(journal),
    topicPartitions: createTable(journal),
    workCounts: createTable(journal),
  };
}
