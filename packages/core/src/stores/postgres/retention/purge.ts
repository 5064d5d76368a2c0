import type { Purged, Retained, RetentionPolicy } from "../../../ports/retention.ts";
import { deleteOrphanedStreamRows } from "../feeds/delete-orphaned-streams.ts";
import { deleteExpiredFeedPositions, lowestFeedCursor } from "../feeds/lowest-feed-cursor.ts";
import { outdateTalliesOfHistory } from "../outcomes/tally-outcomes.ts";
import type { SqlPool } from "../sql.ts";
import { compactPartition } from "./compact-partition.ts";
import { type Cutoffs, cutoffsOf } from "./cutoffs-of.ts";
import { dropPartition, holderOf, tableExists } from "./drop-partition.ts";
import { deleteUnusedResults } from "./history-results.ts";
import { inPurge } from "./in-purge.ts";
import { listOldPartitions, type OldPartition } from "./list-old-partitions.ts";
import type { Partitioned } from "./needed.ts";
import { BUSY, countsOf, reportsOf, runSweep, type Swept } from "./run-sweep.ts";
import {
  findSweep,
  forgetSweep,
  type SweepProgress,
  saveSweep,
  sweepKey,
} from "./sweep-progress.ts";
import { partitionSweep, SWEEPS, type Sweep } from "./sweeps.ts";

/**
 * The most needed rows that are moved out of an expired partition; with more, its other rows are deleted in place. It
 * is also about the most rows per table that a worker's run reads without deleting them.
 */
export const KEPT_MAX = 100_000;
/** The most rows that are copied to compact a partition, as a multiple of `KEPT_MAX`. */
const COMPACTED_FACTOR = 5;
/** How long workers leave a table alone after a pass that kept more than `KEPT_MAX` rows. */
const REST_MS = 86_400_000;

interface Run {
  readonly pool: SqlPool;
  readonly signal: AbortSignal | undefined;
  readonly keptMax: number;
  /** The policy of a run that is bounded, and continues where the previous one stopped. */
  readonly resumes?: RetentionPolicy;
}

/** Delete all data that has expired under a policy, however long it takes. */
export async function purge(
  pool: SqlPool,
  policy: RetentionPolicy,
  signal?: AbortSignal,
  keptMax = KEPT_MAX,
): Promise<readonly Purged[]> {
  return purgeAll({ pool, signal, keptMax }, await cutoffsOf(pool, policy));
}

/** Like {@link purge}, with cutoff times instead of ages. */
export function purgeBefore(pool: SqlPool, cutoffs: Cutoffs): Promise<readonly Purged[]> {
  return purgeAll({ pool, signal: undefined, keptMax: KEPT_MAX }, cutoffs);
}

/** One of a worker's periodic runs, whose cost does not grow with the rows that must be kept; see `RetentionStore`. */
export async function purgeSome(
  pool: SqlPool,
  policy: RetentionPolicy,
  signal?: AbortSignal,
  keptMax = KEPT_MAX,
): Promise<readonly Purged[]> {
  return purgeAll({ pool, signal, keptMax, resumes: policy }, await cutoffsOf(pool, policy));
}

async function purgeAll(run: Run, cutoffs: Cutoffs): Promise<readonly Purged[]> {
  const done: Purged[] = [];
  for (const sweep of SWEEPS) {
    const before = cutoffs[sweep.what];
    if (before === undefined || run.signal?.aborted) continue;
    const progress = await findProgress(run, sweep.what, sweep.table);
    if (isResting(progress, before)) continue;
    done.push(...reportsOf(sweep, await sweepTable(run, sweep, before, progress)));
  }
  for (const what of ["events", "history"] as const) {
    const before = cutoffs[what];
    if (before !== undefined) done.push(...(await purgePartitions(run, what, before)));
  }
  const { history } = cutoffs;
  if (history && done.some(({ what, rows }) => what === "history" && rows > 0))
    await outdateTalliesOfHistory(run.pool, history);
  while (history && !run.signal?.aborted && (await deleteUnusedResults(run.pool, history)) > 0);
  while (!run.signal?.aborted && (await deleteOrphanedStreamRows(run.pool)) > 0);
  return done;
}

function keyOf({ resumes }: Run, what: Retained, table: string): string | undefined {
  const keepMs = resumes?.[what];
  return keepMs === undefined ? undefined : sweepKey(table, keepMs);
}

async function findProgress(
  run: Run,
  what: Retained,
  table: string,
): Promise<SweepProgress | undefined> {
  const key = keyOf(run, what, table);
  return key === undefined ? undefined : findSweep(run.pool, key);
}

function isResting(progress: SweepProgress | undefined, before: Date): boolean {
  if (progress === undefined || progress.place !== undefined) return false;
  return Math.abs(before.getTime() - progress.beforeMs) < REST_MS;
}

/**
 * Run or continue a pass, and store its progress if the run is bounded.
 *
 * @param onPassed - called after a whole pass, with its totals
 */
async function sweepTable(
  run: Run,
  sweep: Sweep,
  before: Date,
  earlier: SweepProgress | undefined,
  onPassed?: (totals: SweepProgress) => Promise<SweepProgress>,
): Promise<Swept> {
  const { pool, signal, keptMax } = run;
  const key = keyOf(run, sweep.what, sweep.table);
  const swept = await runSweep(
    earlier?.place ?? sweep.firstPlace,
    (from) =>
      inPurge(pool, `purge ${sweep.table}`, async (sql) =>
        (await tableExists(sql, sweep.table)) ? sweep.remove(sql, before, from) : "busy",
      ),
    ({ passed }) => signal?.aborted === true || (key !== undefined && passed > keptMax),
  );
  const totals = {
    passed: (earlier?.place === undefined ? 0 : earlier.passed) + swept.passed,
    deleted: (earlier?.deleted ?? 0) + swept.deleted,
    beforeMs: before.getTime(),
  };
  const progress =
    swept.next === undefined
      ? ((await onPassed?.(totals)) ?? totals)
      : { ...totals, place: swept.next };
  // A run that was locked out leaves the progress to the purge that holds the lock.
  if (key === undefined || (swept.isBusy && swept.deleted + swept.passed === 0)) return swept;
  if (progress.passed > keptMax) await saveSweep(pool, key, progress);
  else if (earlier !== undefined) await forgetSweep(pool, key);
  return swept;
}

/** Purges partitions oldest first. A lock or a feed that holds one also holds the later ones. */
async function purgePartitions(
  run: Run,
  what: Partitioned,
  before: Date,
): Promise<readonly Purged[]> {
  const { pool, signal } = run;
  const done: Purged[] = [];
  const partitions = await listOldPartitions(pool, what, before);
  for (const [at, partition] of partitions.entries()) {
    if (signal?.aborted) break;
    const misnamed = holderOf(what, partition, undefined);
    if (misnamed !== undefined) {
      done.push(held(what, partition, misnamed));
      continue;
    }
    const purged = await purgePartition(run, what, partition, before);
    done.push(...purged);
    const heldBy = purged[0]?.heldBy;
    if (heldBy !== undefined) {
      const later = run.resumes === undefined ? partitions.slice(at + 1) : [];
      return [...done, ...later.map((other) => held(what, other, heldBy))];
    }
    if (what !== "events" || purged.length === 0) continue;
    while ((await deleteExpiredFeedPositions(pool, partition.endsAt)) > 0);
  }
  return done;
}

async function purgePartition(
  run: Run,
  what: Partitioned,
  partition: OldPartition,
  before: Date,
): Promise<readonly Purged[]> {
  const { pool, keptMax } = run;
  const { name, bytes } = partition;
  const progress = await findProgress(run, what, name);
  if (isResting(progress, before)) return [];
  if (progress?.place === undefined) {
    const dropped = await inPurge(pool, `drop ${name}`, (sql) =>
      dropPartition(sql, what, partition, keptMax),
    );
    if (dropped === "busy") return [held(what, partition, BUSY)];
    if (dropped.outcome === "gone") return [];
    if (dropped.outcome === "held") return [held(what, partition, dropped.heldBy)];
    if (dropped.outcome === "dropped") {
      const counts = countsOf(dropped.rows, dropped.keptFor);
      return [
        { what, kind: "partition", name, ...counts, bytes: Number(bytes), heldBy: undefined },
      ];
    }
  } else if (what === "events") {
    const heldBy = holderOf(what, partition, await lowestFeedCursor(pool));
    if (heldBy !== undefined) return [held(what, partition, heldBy)];
  }
  const sweep = partitionSweep(what, name);
  const swept = await sweepTable(run, sweep, before, progress, async (totals) => {
    const { deleted, passed } = totals;
    if (deleted < passed || passed > COMPACTED_FACTOR * keptMax) return totals;
    const result = await inPurge(pool, `compact ${name}`, (sql) =>
      compactPartition(sql, what, name),
    );
    return result === "busy" ? totals : { ...totals, deleted: 0 };
  });
  return reportsOf(sweep, swept);
}

function held(what: Partitioned, { name, bytes }: OldPartition, heldBy: string): Purged {
  return { what, kind: "partition", name, rows: 0, kept: 0, bytes: Number(bytes), heldBy };
}
