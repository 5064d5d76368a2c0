import type { DisplayStatus } from "../../../kernel/display-status.ts";
import type { Sql } from "../sql.ts";
import { readChartTraits } from "./chart-traits.ts";
import { displayStatusSql, UNKNOWN_OUTCOME_KEYS } from "./display-status-sql.ts";

/**
 * Counts statuses over three disjoint sets of instances, each found by an index. Completed and compensated instances,
 * which are most rows, are not read.
 */
const COUNT = `
  SELECT i.project, i.machine_id AS "machineId", ${displayStatusSql("$1::jsonb")} AS status, count(*)::int AS count
  FROM (
    SELECT i.* FROM sagascope.instance i WHERE i.status = 'active'
    UNION ALL
    SELECT i.* FROM sagascope.instance i
    WHERE i.chart_id = ANY (ARRAY(SELECT id FROM sagascope.machine_version))
      AND i.status IN ('done', 'cancelled') AND i.phase IN ('failed', 'cancelled')
    UNION ALL
    SELECT i.* FROM (${UNKNOWN_OUTCOME_KEYS}) AS k JOIN sagascope.instance i USING (machine_id, subject)
    WHERE i.status = 'done' AND i.phase = 'compensated') AS i
  GROUP BY 1, 2, 3`;

/** The instances of one machine that have one status. */
export interface StatusCount {
  readonly project: string;
  readonly machineId: string;
  readonly status: DisplayStatus;
  readonly count: number;
}

/** Count the stored instances by machine and status, except `completed` and `compensated`. */
export async function countStatuses(sql: Sql): Promise<readonly StatusCount[]> {
  return sql.query<StatusCount>("count statuses", COUNT, [await readChartTraits(sql)]);
}
