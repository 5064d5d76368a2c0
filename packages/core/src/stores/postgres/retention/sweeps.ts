import type { Retained } from "../../../ports/retention.ts";
import { type LowestFeedCursor, lowestFeedCursor } from "../feeds/lowest-feed-cursor.ts";
import type { Sql } from "../sql.ts";
import { INSTANCE_PURGE, outlivesPurge } from "./instance-purge.ts";
import { lockFeeds } from "./lock-feeds.ts";
import { type Judged, judgedRows, type KeptFor, PARTITIONED, type Partitioned } from "./needed.ts";
import { OPERATION_PURGES } from "./operation-purges.ts";
import type { RowPurge } from "./row-purge.ts";

/** Rows deleted, or pages read, per transaction. Small, so that no lock is held for long. */
const BATCH_ROWS = 2_000;
const BATCH_PAGES = 128;

/** What one batch deleted, or would delete. */
export interface Batch {
  readonly deleted: number;
  /** The rows that it read and left. Negative if it also deleted rows that an earlier batch left. */
  readonly passed: number;
  readonly keptFor: KeptFor;
  /** Where the next batch starts; undefined after the last. */
  readonly next: string | undefined;
}

/** A pass over one table's expired rows, in batches. */
export interface Sweep {
  readonly what: Retained;
  readonly table: string;
  readonly firstPlace: string;
  remove(sql: Sql, before: Date, from: string): Promise<Batch>;
  /**
   * Like `remove`, but changes and locks nothing.
   *
   * @param instancesBefore - the cutoff of instances, which a purge deletes first, so that they need nothing
   */
  count(sql: Sql, before: Date, from: string, instancesBefore?: Date): Promise<Batch>;
}

/** Reads a table in ranges of pages. A row's `ctid` is stable enough: one that moves is found by the next pass. */
function byPages(what: Judged, table: string, isOld: string): Sweep {
  const inBatch = `e.ctid >= $2::tid AND e.ctid < $3::tid AND ${isOld}`;
  const statement = (deleted: string, remains?: string): string => `
    WITH judged AS MATERIALIZED (${judgedRows(what, table, "e.ctid AS place", inBatch, remains)}), gone AS (${deleted})
    SELECT (SELECT count(*)::int FROM gone) AS deleted,
           (SELECT count(*)::int FROM sagascope.${table} WHERE ctid >= $2::tid AND ctid < $3::tid) AS examined,
           (SELECT coalesce(json_object_agg(kept_for, rows ORDER BY kept_for), '{}') FROM (
              SELECT kept_for, count(*) AS rows FROM judged WHERE kept_for IS NOT NULL GROUP BY 1) kept) AS "keptFor",
           (pg_relation_size('sagascope.${table}') / current_setting('block_size')::int)::float8 AS pages`;
  const expired = "SELECT place FROM judged WHERE kept_for IS NULL";
  const remove = `DELETE FROM sagascope.${table} WHERE ctid = ANY (ARRAY(${expired})) RETURNING 1`;
  return {
    what,
    table,
    firstPlace: "0",
    async remove(sql, before, from) {
      const limit = limitOf(before, what === "events" ? await lockFeeds(sql) : undefined);
      return readPages(from, (range) =>
        sql.query(`purge ${table}`, statement(remove), [limit, ...range]),
      );
    },
    async count(sql, before, from, instancesBefore) {
      const limit = limitOf(before, what === "events" ? await lowestFeedCursor(sql) : undefined);
      const more = what === "receipts" || instancesBefore === undefined ? [] : [instancesBefore];
      const text = statement(expired, more.length > 0 ? outlivesPurge("$4::timestamptz") : "true");
      return readPages(from, (range) =>
        sql.query("count expired rows", text, [limit, ...range, ...more]),
      );
    },
  };
}

/** Events that a feed still needs are kept. */
function limitOf(before: Date, lowest: LowestFeedCursor | undefined): Date {
  return lowest === undefined || lowest.heldSince > before ? before : lowest.heldSince;
}

interface PagesRead {
  readonly deleted: number;
  readonly examined: number;
  readonly keptFor: KeptFor;
  /** The size of the table. */
  readonly pages: number;
}

async function readPages(
  from: string,
  read: (range: readonly string[]) => Promise<readonly PagesRead[]>,
): Promise<Batch> {
  const end = Number(from) + BATCH_PAGES;
  const [row] = await read([`(${from},0)`, `(${end},0)`]);
  const { deleted = 0, examined = 0, keptFor = {}, pages = 0 } = row ?? {};
  const next = end < pages ? String(end) : undefined;
  return { deleted, passed: examined - deleted, keptFor, next };
}

interface RowsRead {
  readonly count: number;
  readonly place: string | null;
  readonly examined?: number;
  readonly keptFor?: KeptFor;
}

/** Reads a table in the order of an index. */
function byIndex(purge: RowPurge): Sweep {
  const { what, table, firstPlace, isExpired } = purge;
  const batchOf =
    (operation: string, statement: string) =>
    async (sql: Sql, before: Date, from: string): Promise<Batch> => {
      const [row] = await sql.query<RowsRead>(operation, statement, [before, BATCH_ROWS, from]);
      const { count = 0, examined = count, place = null, keptFor = {} } = row ?? {};
      const next = examined < BATCH_ROWS ? undefined : (place ?? from);
      return { deleted: count, passed: examined - count, keptFor, next };
    };
  return {
    what,
    table,
    firstPlace,
    remove: batchOf(`purge ${table}`, purge.remove),
    async count(sql, before, from) {
      if (purge.count) return batchOf("count expired rows", purge.count)(sql, before, from);
      const [row] = await sql.query<{ count: number }>(
        "count expired rows",
        `SELECT count(*)::int AS count FROM sagascope.${table} e WHERE ${isExpired}`,
        [before],
      );
      return { deleted: row?.count ?? 0, passed: 0, keptFor: {}, next: undefined };
    },
  };
}

/** The pass over a partition that has expired as a whole. */
export function partitionSweep(what: Partitioned, name: string): Sweep {
  return byPages(what, name, `e.${PARTITIONED[what].at} < $1`);
}

/**
 * Steps with a large snapshot expire by whole weeks, because later steps of the same week may be stored as patches
 * against that snapshot.
 */
const STEP_IS_OLD =
  "e.at < $1 AND (e.snapshot_hash IS NULL OR e.at < date_trunc('week', $1::timestamptz, 'UTC'))";

/** In execution order, chosen so that no remaining row needs a row that an earlier pass deleted. */
export const SWEEPS: readonly Sweep[] = [
  byIndex(INSTANCE_PURGE),
  byPages("receipts", "inbox", "e.recorded_at < $1"),
  byPages("events", "event_default", "e.recorded_at < $1"),
  byPages("history", "history_default", STEP_IS_OLD),
  ...OPERATION_PURGES.map(byIndex),
];
