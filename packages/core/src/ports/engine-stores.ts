import type { KeyMismatch } from "../kernel/seal/key-mismatch.ts";
import type { SealKeyRing } from "../kernel/seal/seal-key-ring.ts";
import type { LetterRetention } from "../projects/project.ts";
import type {
  ChartStore,
  CommandStore,
  EffectStore,
  LaneStore,
  WorkerStore,
} from "./engine-store.ts";
import type { GateStore } from "./gates.ts";
import type { IntakeStore } from "./intake-store.ts";
import type { ReplayJobStore } from "./replay-jobs.ts";
import type { ScheduleStore } from "./schedule-store.ts";

/** All the stores that an engine needs. */
export interface EngineStores {
  /** The name of the underlying system, for logs. */
  readonly name: string;
  readonly lanes: LaneStore;
  readonly effects: EffectStore;
  readonly gates: GateStore;
  readonly commands: CommandStore;
  readonly jobs: ReplayJobStore;
  readonly workers: WorkerStore;
  readonly charts: ChartStore;
  readonly schedule: ScheduleStore;
  readonly intake: IntakeStore;
  readonly upkeep: UpkeepStore;
  readonly wakeUps: WakeUps;
  /** Whether the database refuses workers of the previous release, which would ignore gates and kept events. */
  excludesOlderWorkers(): boolean;
  /** The shard for a subject's `StepCommit.start`; undefined if the start must be published instead. */
  predictShard(subject: string): number | undefined;
  /**
   * Compare the registered worker's seal keys with the keys of the stored dead-letter originals and of the other
   * workers.
   */
  checkSealKeys(ring: SealKeyRing): Promise<KeyMismatch | undefined>;
}

/** Housekeeping that any worker may do at any time. */
export interface UpkeepStore {
  /** Create the partitions for the coming days. */
  ensurePartitions(): Promise<void>;
  /** Delete expired receipts. @returns the number deleted; receipts that expire meanwhile are left for the next call */
  forgetExpiredReceipts(): Promise<number>;
  /**
   * Aggregate the counts recorded since the last call. Nothing may be lost or counted twice, even with concurrent
   * callers or crashes.
   */
  foldCounts(): Promise<void>;
  /** Sample the size and age of each queue's backlog, at most once per minute across all callers. */
  recordPipes(): Promise<void>;
  /** Sample the size of the store, at most once per day across all callers. */
  recordSize(): Promise<void>;
  /** Delete old per-minute and per-hour counts and samples. */
  forgetOldCounts(): Promise<number>;
  /** Apply dead-letter changes to their tallies. Safe to call at any frequency. */
  foldTallies(): Promise<void>;
  /** Roll up older hourly tallies into daily ones. */
  rollUpTallies(): Promise<void>;
  /** Update the index of searchable fields. @returns whether more work is ready */
  indexFields(bytesMax?: number): Promise<boolean>;
  /** Find the receivers and steps at which observed orders have stalled. */
  judgeStalls(): Promise<void>;
  /** Assign failed sagas to their failure groups. @returns whether more failed sagas are ready */
  groupFailures(bytesMax?: number): Promise<boolean>;
  /** Update the index of the effects that rollbacks have left. @returns whether more sagas are ready */
  indexLeftEffects(bytesMax?: number): Promise<boolean>;
  /** Count finished instances for the reports. @returns whether more instances are ready */
  tallyOutcomes(): Promise<boolean>;
  /** Update the observed orders and the summaries of their steps. @returns whether more events are ready */
  indexOrders(): Promise<boolean>;
  /** End the operator commands that wait for a child saga which has stopped again. */
  endBlockedCommands(): Promise<void>;
  /** Delete dead letters past their retention period, and audit the deletion. @returns the number deleted */
  purgeLetters(retention: LetterRetention): Promise<number>;
}

/** What a notification is about. `workers`: shards may have become free. `hints`: pending calls are due soon. A topic: feeds may have new events to read. */
export type WakeReason =
  | "deliveries"
  | "commands"
  | "workers"
  | "hints"
  | { readonly topic: string };

/** Notifications that there may be new work. They can be lost, so polling remains the fallback. */
export interface WakeUps {
  /**
   * Listen until closed, reconnecting automatically.
   *
   * @param onWake - receives what to check for, or undefined if it may be anything
   * @param onSession - receives the server's session id each time a connection is established
   */
  listen(
    onWake: (about?: WakeReason) => void,
    onSession: (backendPid: number) => void,
  ): Promise<{ close(): Promise<void> }>;
}
