import type { VersionInUse } from "../../../operations/check-deploy.ts";
import type { Sql } from "../sql.ts";
import { CHART_COLUMNS, toChartRecord } from "./find-chart.ts";

const EXAMPLES_MAX = 5;

const LIST = `
  WITH unfinished AS (
    SELECT chart_id, subject FROM sagascope.instance WHERE project = $1 AND status = 'active'
    UNION
    SELECT i.chart_id, i.subject FROM sagascope.effect e JOIN sagascope.instance i USING (machine_id, subject)
    WHERE e.project = $1 AND e.status = 'pending' AND i.status <> 'active'
  )
  SELECT ${CHART_COLUMNS}, u.instances, u.examples
  FROM (
    SELECT chart_id, count(*)::int AS instances, (array_agg(subject ORDER BY subject))[1:${EXAMPLES_MAX}] AS examples
    FROM unfinished GROUP BY chart_id) u
  JOIN sagascope.machine_version v ON v.id = u.chart_id
  ORDER BY v.machine_id, v.id`;

/** The project's chart versions whose code is still needed by unfinished instances. */
export async function listVersionsInUse(
  sql: Sql,
  project: string,
): Promise<readonly VersionInUse[]> {
  const rows = await sql.query<VersionInUse>("list versions in use", LIST, [project]);
  return rows.map(toChartRecord);
}
