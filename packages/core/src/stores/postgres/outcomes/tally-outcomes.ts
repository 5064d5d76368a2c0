import { setTimeout as delay } from "node:timers/promises";
import { readOutcomeTraits } from "../instances/chart-traits.ts";
import { statusApartFromDoubtSql } from "../instances/shown-status-sql.ts";
import { LONG_STATEMENT } from "../replay-jobs/long-statement.ts";
import type { Sql, SqlPool } from "../sql.ts";
import { outcomeSql } from "./outcome-sql.ts";
import { INSTANCE_FACTS, START_HOUR, TALLIED_BEFORE, TALLY_KEY, talliedIn } from "./tally-sql.ts";

/**
 * The delay before a finished instance is tallied. By then its `saga_failure` row usually exists, which avoids a recount of its
 * hour.
 */
const LAG_MS = 30_000;
/** Newly finished instances, and outdated hours, per batch. */
const INSTANCES_MAX = 10_000;
const HOURS_MAX = 4;
/** How often, and how far apart, to check whether the transactions that were open have ended. */
const POLLS_MAX = 20;
const POLL_MS = 50;

/** The end of the next batch, or null if no instance waits to be counted. */
const FIND_WORK = `
  SELECT (SELECT (max(finished_at) + interval '1 microsecond')::text FROM (
            SELECT finished_at FROM sagascope.instance
            WHERE finished_at >= ${TALLIED_BEFORE} AND finished_at < statement_timestamp() - $1 * interval '1 ms'
            ORDER BY finished_at LIMIT ${INSTANCES_MAX}) batch) AS until,
         EXISTS (SELECT FROM sagascope.outcome_change) AS "hasChanges"`;

/**
 * The transactions that are writing to `instance`. A writer takes this table lock before it reads the clock for `finished_at`,
 * and holds it until its commit is visible.
 */
const LIST_WRITERS = `
  SELECT virtualtransaction AS id FROM pg_locks
  WHERE relation = 'sagascope.instance'::regclass AND mode = 'RowExclusiveLock'
    AND database = (SELECT oid FROM pg_database WHERE datname = current_database())`;

const TRY_LOCK = `SELECT pg_try_advisory_xact_lock(727073, 14) AS "isLocked"`;

const FORGET_AFTER_CLOCK_CHANGE = `
  WITH reset AS (
    UPDATE sagascope.outcome_progress SET tallied_before = '-infinity' WHERE tallied_before > clock_timestamp() RETURNING 1)
  DELETE FROM sagascope.outcome_tally WHERE outcome <> 'deleted' AND EXISTS (SELECT FROM reset)`;

const BEFORE = "(SELECT tallied_before FROM sagascope.outcome_progress)";

/**
 * Adds the instances that finished before $2 to the tallies, and recounts outdated hours. It is a single statement, so that it
 * deletes exactly the `outcome_change` rows whose effects it sees. A change to an instance that is not tallied yet needs no
 * recount.
 */
const TALLY = `
  WITH outdated AS MATERIALIZED (
    SELECT DISTINCT chart_id, hour FROM sagascope.outcome_change WHERE finished_at < ${BEFORE} ORDER BY hour DESC LIMIT ${HOURS_MAX}
  ), taken AS (
    DELETE FROM sagascope.outcome_change WHERE finished_at >= ${BEFORE} OR (chart_id, hour) IN (SELECT * FROM outdated) RETURNING *
  ), counted AS MATERIALIZED (
    SELECT i.machine_id, i.chart_id, ${START_HOUR} AS hour, ${TALLY_KEY}, count(*) AS instances FROM (
      SELECT ${INSTANCE_FACTS} FROM sagascope.instance i WHERE i.finished_at >= ${BEFORE} AND i.finished_at < $2::timestamptz
      UNION ALL ${talliedIn("outdated", BEFORE)}) i
    CROSS JOIN LATERAL (${outcomeSql("$1::jsonb", statusApartFromDoubtSql("$1::jsonb"))}) o
    GROUP BY 1, 2, 3, ${TALLY_KEY}
    UNION ALL SELECT machine_id, chart_id, hour, 'deleted', NULL, NULL, NULL, NULL, deleted FROM taken WHERE deleted > 0
  ), replaced AS (
    DELETE FROM sagascope.outcome_tally WHERE no = ANY (ARRAY(
      SELECT t.no FROM (SELECT chart_id, hour FROM counted UNION SELECT * FROM outdated) b
      CROSS JOIN LATERAL (SELECT no FROM sagascope.outcome_tally WHERE chart_id = b.chart_id AND hour = b.hour OFFSET 0) t))
    RETURNING machine_id, chart_id, hour, ${TALLY_KEY}, instances
  ), stored AS (
    INSERT INTO sagascope.outcome_tally (machine_id, chart_id, hour, ${TALLY_KEY}, instances)
    SELECT machine_id, chart_id, hour, ${TALLY_KEY}, sum(instances) FROM (
      SELECT * FROM counted
      UNION ALL SELECT * FROM replaced WHERE outcome = 'deleted' OR (chart_id, hour) NOT IN (SELECT * FROM outdated)) parts
    GROUP BY 1, 2, 3, ${TALLY_KEY} ORDER BY 2, 3
  ), advanced AS (
    UPDATE sagascope.outcome_progress SET tallied_before = $2::timestamptz WHERE tallied_before < $2::timestamptz
  )
  SELECT (SELECT count(*) FROM outdated) = ${HOURS_MAX} OR (SELECT sum(instances) FROM counted) >= ${INSTANCES_MAX} AS "hasMore"`;

/**
 * Bring one batch of `sagascope.outcome_tally` up to date. This needs no project code, so any worker may run it at any time.
 *
 * @returns whether another batch may be waiting
 */
export async function tallyOutcomes(pool: SqlPool, lagMs: number = LAG_MS): Promise<boolean> {
  const [work] = await pool.query<{ until: string | null; hasChanges: boolean }>(
    "find untallied outcomes",
    FIND_WORK,
    [lagMs],
  );
  const until = work?.until && (await haveWritersEnded(pool)) ? work.until : null;
  if (until === null && !work?.hasChanges) return false;
  return pool.transaction("tally outcomes", async (sql) => {
    const [lock] = await sql.query<{ isLocked: boolean }>("lock outcome tallies", TRY_LOCK);
    if (!lock?.isLocked) return false;
    await sql.query("allow a long statement", LONG_STATEMENT);
    await sql.query("forget outcome tallies", FORGET_AFTER_CLOCK_CHANGE);
    const values = [await readOutcomeTraits(sql), until];
    const [done] = await sql.query<{ hasMore: boolean | null }>("tally outcomes", TALLY, values);
    return done?.hasMore === true;
  });
}

/** Wait briefly for the transactions that are changing instances now. One of them may yet commit an earlier `finished_at`. */
async function haveWritersEnded(sql: Sql): Promise<boolean> {
  const listWriters = async (): Promise<string[]> =>
    (await sql.query<{ id: string }>("list writers of instances", LIST_WRITERS)).map(
      ({ id }) => id,
    );
  let open = await listWriters();
  for (let polls = 0; open.length > 0 && polls < POLLS_MAX; polls += 1) {
    await delay(POLL_MS);
    const current = await listWriters();
    open = open.filter((id) => current.includes(id));
  }
  return open.length === 0;
}

const OUTDATE_BY_HISTORY = `
  INSERT INTO sagascope.outcome_change (machine_id, chart_id, hour, finished_at)
  SELECT DISTINCT machine_id, chart_id, hour, timestamptz '-infinity' FROM sagascope.outcome_tally WHERE has_history AND hour < $1`;

/** Mark for a recount the tallies before this time that were derived from history. Dropping a history partition fires no trigger. */
export async function outdateTalliesOfHistory(sql: Sql, before: Date): Promise<void> {
  await sql.query("outdate outcome tallies", OUTDATE_BY_HISTORY, [before]);
}
