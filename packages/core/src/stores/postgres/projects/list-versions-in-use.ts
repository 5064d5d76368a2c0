import type { VersionInUse } from "../../../operations/deploy/check-deploy.ts";
import { parentOfRow } from "../instances/family-sql.ts";
import { UNDO_WINDOWS } from "../instances/undo-window-sql.ts";
import type { Sql } from "../sql.ts";
import { CHART_COLUMNS, toChartRecord } from "./find-chart.ts";
import { listChildCalls, withUndoableChildren } from "./undoable-children.ts";

const EXAMPLES_MAX = 5;

const UNFINISHED = `
  SELECT chart_id, subject FROM sagascope.instance WHERE project = $1 AND status = 'active'
  UNION
  SELECT i.chart_id, i.subject FROM sagascope.effect e JOIN sagascope.instance i USING (machine_id, subject)
  WHERE e.project = $1 AND e.status = 'pending' AND i.status <> 'active'`;

const UNCOMPENSATED = `
  SELECT DISTINCT i.chart_id, i.subject FROM sagascope.dead_letter l JOIN sagascope.instance i USING (machine_id, subject)
  WHERE l.project = $1 AND l.resolved_at IS NULL AND i.status <> 'active'
    AND (l.reason = 'unknown_outcome' OR (l.source = 'state' AND i.states = '{compensationFailed}'))`;

const UNDOABLE = `
  SELECT i.chart_id, i.subject FROM (${UNDO_WINDOWS}) w
  JOIN sagascope.instance i ON i.chart_id = w.chart_id AND i.finished_at > statement_timestamp() - w.duration
  WHERE i.project = $1 AND i.phase = 'completed' AND ${parentOfRow("i")} IS NULL`;

const ACTIVE_STATES = `
  ARRAY(SELECT DISTINCT unnest(states) FROM sagascope.instance WHERE chart_id = v.id AND status = 'active')`;

const RUNNING_CHARTS = `
  SELECT v.id FROM sagascope.machine_version v,
    LATERAL (SELECT FROM sagascope.instance i WHERE i.chart_id = v.id AND i.status = 'active' ORDER BY i.phase, i.started_at LIMIT 1) running
  WHERE v.project = $1`;

/**
 * @param instances - a query for the `chart_id` and `subject` of instances
 * @param states - an expression for their active states
 */
const versionsOf = (instances: string, states = "'{}'::text[]"): string => `
  SELECT ${CHART_COLUMNS}, u.instances, u.examples, ${states} AS states
  FROM (
    SELECT chart_id, count(*)::int AS instances, (array_agg(subject ORDER BY subject))[1:${EXAMPLES_MAX}] AS examples
    FROM (${instances}) i GROUP BY chart_id) u
  JOIN sagascope.machine_version v ON v.id = u.chart_id
  ORDER BY v.machine_id, v.id`;

/** The project's chart versions whose code is still needed by unfinished instances. */
export async function listVersionsInUse(
  sql: Sql,
  project: string,
): Promise<readonly VersionInUse[]> {
  const text = versionsOf(UNFINISHED, ACTIVE_STATES);
  const rows = await sql.query<VersionInUse>("list versions in use", text, [project]);
  return rows.map(toChartRecord);
}

/**
 * The project's chart versions whose code is still needed to finish compensating sagas that have ended, to undo a child, or to
 * undo a saga within its declared `undoWithinMs`.
 */
export async function listVersionsToCompensate(
  sql: Sql,
  project: string,
): Promise<readonly VersionInUse[]> {
  const text = versionsOf(withUndoableChildren(`${UNCOMPENSATED} UNION ${UNDOABLE}`));
  const calls = JSON.stringify(await listChildCalls(sql, project));
  const rows = await sql.query<VersionInUse>("list versions to compensate", text, [project, calls]);
  return rows.map(toChartRecord);
}

/** The ids of the project's charts that have running instances. Reads one index entry per chart. */
export async function listRunningCharts(sql: Sql, project: string): Promise<readonly number[]> {
  const rows = await sql.query<{ id: number }>("list running charts", RUNNING_CHARTS, [project]);
  return rows.map(({ id }) => id);
}
