import type { Outcome } from "../../../kernel/outcomes.ts";
import { readOutcomeTraits } from "../instances/chart-traits.ts";
import {
  isPlainlyRunning,
  TROUBLED_KEYS,
  UNDECIDED_KEYS,
} from "../instances/display-status-sql.ts";
import { shownStatusSql, statusApartFromDoubtSql } from "../instances/shown-status-sql.ts";
import { stopKeysSql } from "../instances/stop-sql.ts";
import { readUnindexedEffects } from "../left-effects/left-effect-sql.ts";
import type { Sql } from "../sql.ts";
import { outcomeSql } from "./outcome-sql.ts";
import {
  FINISHED,
  INSTANCE_FACTS,
  START_HOUR,
  startedBetween,
  TALLIED_BEFORE,
  TALLY_KEY,
  talliedIn,
} from "./tally-sql.ts";

const [TRAITS, UNINDEXED, CHARTS] = ["$1::jsonb", "$2::jsonb", "$3::int[]"];
const [FROM, SPLIT, BEFORE] = ["$4::timestamptz", "$5::timestamptz", "$6::timestamptz"];
const TALLIED = "(SELECT tallied_before FROM progress)";

const isWanted = (time: string): string =>
  `chart_id = ANY (${CHARTS}) AND ${time} >= ${FROM} AND ${time} < ${BEFORE}`;

const ofEachChart = (statuses: string): string => `
  SELECT i.* FROM unnest(${CHARTS}) AS c (id) CROSS JOIN LATERAL (${startedBetween("c.id", statuses, FROM, BEFORE)}) i`;

/**
 * The instances that no valid tally counts. Finished ones are looked up by `started_at` if the tallies have not reached the
 * reported periods yet, and otherwise by `finished_at`.
 */
const UNTALLIED = `
  ${ofEachChart("'active'")}
  UNION ALL ${ofEachChart(FINISHED)} WHERE ${TALLIED} <= ${FROM} AND i.finished_at >= ${TALLIED}
  UNION ALL SELECT * FROM (
    SELECT ${INSTANCE_FACTS} FROM sagascope.instance i
    WHERE ${TALLIED} > ${FROM} AND i.finished_at >= ${TALLIED} AND i.finished_at < 'infinity' OFFSET 0) i WHERE ${isWanted("started_at")}
  UNION ALL ${talliedIn("outdated", TALLIED)}`;

/** The tallied instances whose status may differ from the tallied one, because of an open dead letter, a child or a new ledger. */
const POSSIBLY_MISTALLIED = `
  SELECT i.* FROM (
    (${UNDECIDED_KEYS})
    UNION SELECT split_part(name, '/', 1), substr(name, strpos(name, '/') + 1) FROM jsonb_object_keys(${UNINDEXED}) AS name) k
  CROSS JOIN LATERAL (
    SELECT ${INSTANCE_FACTS} FROM sagascope.instance i WHERE i.machine_id = k.machine_id AND i.subject = k.subject LIMIT 1) i
  WHERE ${isWanted("started_at")} AND i.finished_at < ${TALLIED} AND (i.chart_id, ${START_HOUR}) NOT IN (SELECT * FROM outdated)`;

/**
 * The status to count. A row with weight -1 subtracts an instance under its tallied status. The second case is a shortcut that
 * avoids reading the calls and timers of sagas that are running normally.
 */
const STATUS = `CASE WHEN i.weight < 0 THEN ${statusApartFromDoubtSql(TRAITS)}
  WHEN ${isPlainlyRunning(TRAITS)} AND (i.machine_id, i.subject) NOT IN (${TROUBLED_KEYS} UNION (${stopKeysSql(TRAITS)})) THEN 'active'
  ELSE ${shownStatusSql(TRAITS, UNINDEXED)} END`;

/** A single statement, so that a concurrent update of the tallies cannot cause an instance to be counted twice or missed. */
const COUNT = `
  WITH progress AS MATERIALIZED (SELECT ${TALLIED_BEFORE} AS tallied_before
  ), outdated AS MATERIALIZED (
    SELECT DISTINCT chart_id, hour FROM sagascope.outcome_change WHERE ${isWanted("hour")} AND finished_at < ${TALLIED}
  ), counted AS MATERIALIZED (
    SELECT chart_id, hour, ${TALLY_KEY}, instances FROM sagascope.outcome_tally
    WHERE ${isWanted("hour")} AND (outcome = 'deleted' OR (${TALLIED} > '-infinity' AND (chart_id, hour) NOT IN (SELECT * FROM outdated)))
    UNION ALL
    SELECT chart_id, hour, 'deleted', NULL, NULL, NULL, NULL, deleted FROM sagascope.outcome_change WHERE ${isWanted("hour")}
    UNION ALL
    SELECT i.chart_id, ${START_HOUR}, ${TALLY_KEY}, sum(i.weight) FROM (
      SELECT *, 1 AS weight FROM (${UNTALLIED}) untallied
      UNION ALL SELECT * FROM (${POSSIBLY_MISTALLIED}) doubted, unnest(ARRAY[1, -1])) i
    CROSS JOIN LATERAL (${outcomeSql(TRAITS, STATUS)}) o
    GROUP BY 1, 2, ${TALLY_KEY})
  SELECT
    (SELECT coalesce(json_agg(h), '[]') FROM (
      SELECT chart_id AS "chartId", extract(epoch FROM hour) * 1000 AS "hourMs", outcome, sum(instances) AS count
      FROM counted WHERE outcome <> 'deleted' GROUP BY 1, hour, 3 HAVING sum(instances) > 0 ORDER BY hour, 1, 3) h) AS hours,
    (SELECT coalesce(json_agg(g), '[]') FROM (
      SELECT hour < ${SPLIT} AS "isPrevious", outcome, failed_step AS "failedStep", reason_key AS "reasonKey",
        coalesce(reached, '{}') AS reached, has_history AS "hasHistory", sum(instances) AS count
      FROM counted GROUP BY 1, ${TALLY_KEY} HAVING sum(instances) > 0) g) AS groups,
    (SELECT extract(epoch FROM deletions_since)::float8 * 1000 FROM sagascope.outcome_progress) AS "deletionsSinceMs"`;

/** Exact counts of the instances that started in two consecutive periods. */
export interface OutcomeCounts {
  readonly hours: readonly {
    readonly chartId: number;
    readonly hourMs: number;
    readonly outcome: Outcome;
    readonly count: number;
  }[];
  /** See `outcomeSql`. Instances that retention or an erasure has deleted have the outcome `deleted`. */
  readonly groups: readonly {
    readonly isPrevious: boolean;
    readonly outcome: Outcome | "deleted";
    readonly failedStep: string | null;
    readonly reasonKey: string | null;
    readonly reached: readonly string[];
    readonly hasHistory: boolean | null;
    readonly count: number;
  }[];
  /** When the counting of deleted instances began. Null unless instances were deleted before then. */
  readonly deletionsSinceMs: number | null;
}

/** @param periods - whole hours; the previous period ends at `from` */
export async function countOutcomes(
  sql: Sql,
  chartIds: readonly number[],
  periods: { readonly previousFrom: Date; readonly from: Date; readonly before: Date },
): Promise<OutcomeCounts> {
  const known = [await readOutcomeTraits(sql), await readUnindexedEffects(sql)];
  const { previousFrom, from, before } = periods;
  const values = [...known, chartIds, previousFrom, from, before];
  const [counts] = await sql.query<OutcomeCounts>("count outcomes", COUNT, values);
  return counts ?? { hours: [], groups: [], deletionsSinceMs: null };
}
