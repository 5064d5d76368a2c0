import type { VersionInUse } from "../../../operations/check-deploy.ts";
import type { Sql } from "../sql.ts";

const EXAMPLES_MAX = 5;

const LIST = `
  WITH unfinished AS (
    SELECT chart_id, subject FROM sagascope.instance WHERE project = $1 AND status = 'active'
    UNION
    SELECT i.chart_id, i.subject FROM sagascope.effect e JOIN sagascope.instance i USING (machine_id, subject)
    WHERE e.project = $1 AND e.status = 'pending' AND i.status <> 'active'
  )
  SELECT v.id, v.machine_id AS "machineId", v.version, v.structure_hash AS "structureHash", v.chart, u.instances, u.examples
  FROM (
    SELECT chart_id, count(*)::int AS instances, (array_agg(subject ORDER BY subject))[1:${EXAMPLES_MAX}] AS examples
    FROM unfinished GROUP BY chart_id) u
  JOIN sagascope.machine_version v ON v.id = u.chart_id
  ORDER BY v.machine_id, v.id`;

/** The chart versions of a project that instances still need code for. */
export function listVersionsInUse(sql: Sql, project: string): Promise<readonly VersionInUse[]> {
  return sql.query<VersionInUse>("list versions in use", LIST, [project]);
}
