import { InvalidConfigError } from "../kernel/errors.ts";

/**
 * The kinds of data that retention may delete. Dead letters have their own policy, `letterRetention`, because each
 * purge of them is audited.
 */
export const RETAINED = ["events", "history", "instances", "receipts", "operations"] as const;

export type Retained = (typeof RETAINED)[number];

/**
 * How long finished data is kept, in ms. Omitted kinds are kept forever. Data that is still needed is never deleted,
 * whatever its age: the events and history of running instances and open dead letters, events that a delivery or feed
 * has yet to deliver, open dead letters, unfinished instances, and running or paused bulk jobs.
 *
 * - `events`: envelopes, from when they were recorded
 * - `history`: instance steps, from when they were taken
 * - `instances`: finished instances and their calls, from when they finished
 * - `receipts`: inbox receipts, from when they were written. A later redelivery is handled again. For an engine this is
 *   the deduplication window of machines without `receiptTtlMs`, and when absent, 7 days or as long as the
 *   instance runs
 * - `operations`: operator commands and bulk jobs, from when they ended, and frozen selections without a retained job,
 *   from when they were created. Their audit entries are kept
 */
export type RetentionPolicy = Readonly<Partial<Record<Retained, number>>>;

const DAY_MS = 86_400_000;

/**
 * Validate a policy. Less than a day is rejected, because it is probably a mistake and deletion is irreversible.
 *
 * @throws {InvalidConfigError} naming the first invalid setting
 */
export function checkRetention(policy: RetentionPolicy): RetentionPolicy {
  for (const [name, keepMs] of Object.entries(policy)) {
    if (!(RETAINED as readonly string[]).includes(name)) {
      throw new InvalidConfigError(name, `is not among ${RETAINED.join(", ")}`);
    }
    if (keepMs === undefined || (Number.isFinite(keepMs) && keepMs >= DAY_MS)) continue;
    throw new InvalidConfigError(name, "must be kept for at least a day (1d)");
  }
  return policy;
}

/** A partition or set of rows that is deleted, or would be in a preview. */
export interface Purged {
  readonly what: Retained;
  /** Whether a whole partition is dropped or individual rows are deleted. */
  readonly kind: "partition" | "rows";
  /** The table or partition. */
  readonly name: string;
  /** The number of deleted rows. For a held partition in a preview, the server's estimate of all its rows. */
  readonly rows: number;
  /** Expired events, history rows or instances that are still needed. Those of a dropped partition are moved out of it first. */
  readonly kept: number;
  /** The kept rows by what needs them, such as `running instances`. Absent if none is kept. */
  readonly keptFor?: Readonly<Record<string, number>>;
  /** A partition's size on disk. Undefined for rows, whose deletion frees no space immediately. */
  readonly bytes: number | undefined;
  /** Why the data is kept although it has expired. Undefined if it is deleted. */
  readonly heldBy: string | undefined;
}

/** The result of one retention run. */
export interface PurgeReport {
  readonly purged: readonly Purged[];
}

/** Applies a retention policy to a store. */
export interface RetentionStore {
  /**
   * Delete expired data in small transactions. Safe to call concurrently: all callers but one find nothing to do. It
   * may be aborted at any point. A call passes over a limited number of rows that must be kept, and the next call
   * continues from there.
   *
   * @throws {StoreUnavailableError} if the store is unreachable; earlier deletions are not rolled back
   */
  purge(policy: RetentionPolicy, signal?: AbortSignal): Promise<PurgeReport>;
  /** Report what {@link purge} would delete now, in as many calls as it needs, without changing anything. */
  preview(policy: RetentionPolicy): Promise<PurgeReport>;
}
