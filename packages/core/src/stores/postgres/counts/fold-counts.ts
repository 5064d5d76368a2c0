import { NOW } from "../now.ts";
import type { Sql } from "../sql.ts";
import { COUNT_COLUMNS } from "./count-columns.ts";

/**
 * Work entries folded per statement. A batch of this size takes a few hundred milliseconds, so no minute row stays
 * locked for long.
 */
const ENTRIES_MAX = 20_000;
/**
 * How long per-minute counts are kept. They serve charts of the last hour, and investigations on the following day;
 * charts of the last day read hourly rows.
 */
const MINUTES_KEPT = "2 days";
const HOURS_KEPT = "400 days";

const SUMS = COUNT_COLUMNS.map((column) => `sum(e.${column}) AS ${column}`).join(", ");
const ADDED = COUNT_COLUMNS.map((column) => `${column} = c.${column} + excluded.${column}`).join(
  ", ",
);

/**
 * One statement deletes the entries and adds their sums, so none is lost or counted twice, even with concurrent folds
 * or crashes. Rows are sorted so that concurrent folds wait for each other instead of deadlocking.
 */
const FOLD = `
  WITH entry AS (
    DELETE FROM sagascope.work_entry
    WHERE ctid = ANY (ARRAY(SELECT ctid FROM sagascope.work_entry LIMIT $1 FOR UPDATE SKIP LOCKED))
    RETURNING *
  ), folded AS (
    INSERT INTO sagascope.work_count AS c (grain, at, project, machine_id, ${COUNT_COLUMNS.join(", ")})
    SELECT g.grain, g.at, e.project, e.machine_id, ${SUMS}
    FROM entry e CROSS JOIN LATERAL (VALUES
      ('minute', date_trunc('minute', e.at, 'UTC')),
      ('hour', date_trunc('hour', e.at, 'UTC')),
      ('total', timestamptz 'epoch')) AS g (grain, at)
    GROUP BY 1, 2, 3, 4 ORDER BY 1, 2, 3, 4
    ON CONFLICT (grain, at, project, machine_id) DO UPDATE SET ${ADDED}
  )
  SELECT count(*)::int AS entries FROM entry`;

const DELETE_EXPIRED = `
  WITH gone AS (
    DELETE FROM sagascope.work_count
    WHERE (grain = 'minute' AND at < ${NOW} - interval '${MINUTES_KEPT}')
       OR (grain = 'hour' AND at < ${NOW} - interval '${HOURS_KEPT}')
    RETURNING 1
  )
  SELECT count(*)::int AS count FROM gone`;

/**
 * Add new work entries to their machine's minute, hour and total rows. Any worker may call this at any time.
 *
 * @throws {StoreUnavailableError} if the store cannot be reached
 */
export async function foldCounts(sql: Sql): Promise<void> {
  for (;;) {
    const [row] = await sql.query<{ entries: number }>("fold counts", FOLD, [ENTRIES_MAX]);
    if ((row?.entries ?? 0) < ENTRIES_MAX) return; // entries that arrive meanwhile are left for the next call
  }
}

/**
 * Delete minute rows older than two days and hour rows older than 400 days. Totals are kept.
 *
 * @returns the number of deleted rows
 */
export async function deleteExpiredCounts(sql: Sql): Promise<number> {
  const [row] = await sql.query<{ count: number }>("delete old counts", DELETE_EXPIRED);
  return row?.count ?? 0;
}
