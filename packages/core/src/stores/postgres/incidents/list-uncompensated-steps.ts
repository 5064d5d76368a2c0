import type { UncompensatedStep } from "../../../alerts/engine-facts.ts";
import { findStep, isIrreversible, sagaModelOf } from "../../../sagas/saga-model.ts";
import { UNKNOWN_OUTCOME_KEYS } from "../instances/display-status-sql.ts";
import { type ChartVersion, readCharts, VERSION_COLUMNS } from "../instances/read-charts.ts";
import { leftEffectsSql, readUnindexedEffects } from "../left-effects/left-effect-sql.ts";
import type { Sql } from "../sql.ts";
import { RECENT_MS } from "./find-failure-groups.ts";

/** A child's step counts in the child, and not again in its parents. A saga with an unknown outcome has its dead letter. */
const LIST_STEPS = `
  SELECT e.machine_id AS "machineId", e.step, count(*)::int AS count,
         (count(*) FILTER (WHERE e.ended_at >= v.registered_at))::int AS "countSinceDeploy",
         (SELECT to_json(own) FROM (SELECT ${VERSION_COLUMNS} FROM sagascope.machine_version WHERE id = m.chart_id) own) AS version
  FROM (${leftEffectsSql("$1::jsonb")}) e
  JOIN sagascope.machine m ON m.machine_id = e.machine_id JOIN sagascope.machine_version v ON v.id = m.chart_id
  WHERE NOT e.is_kept AND e.step_machine_id = e.machine_id AND e.ended_at >= statement_timestamp() - $2::float8 * interval '1 ms'
    AND ((e.machine_id, e.subject) IN (${UNKNOWN_OUTCOME_KEYS})) IS NOT TRUE
  GROUP BY e.machine_id, e.step, m.chart_id ORDER BY 3 DESC, 1, 2`;

interface Row extends Omit<UncompensatedStep, "isOfOlderChart"> {
  readonly countSinceDeploy: number;
  readonly version: ChartVersion;
}

/**
 * The steps without a compensation whose effects sagas have recently left. Once a deploy has given a step its compensation,
 * or has removed the step, only the sagas that ended afterwards count.
 */
export async function listUncompensatedSteps(sql: Sql): Promise<readonly UncompensatedStep[]> {
  const values = [await readUnindexedEffects(sql), RECENT_MS];
  const rows = await sql.query<Row>("list uncompensated steps", LIST_STEPS, values);
  const charts = await readCharts(
    sql,
    rows.map(({ version }) => version),
  );
  return rows.flatMap(({ machineId, step, count, countSinceDeploy, version }) => {
    const chart = charts.get(version.id)?.chart;
    const saga = chart && sagaModelOf(chart);
    const current = saga && findStep(saga, step);
    const isOfOlderChart = current === undefined || !isIrreversible(current);
    const counted = isOfOlderChart ? countSinceDeploy : count;
    return counted > 0 ? { machineId, step, count: counted, isOfOlderChart } : [];
  });
}
