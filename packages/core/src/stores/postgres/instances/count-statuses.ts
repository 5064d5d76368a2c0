import type { ShownStatus } from "../../../kernel/display-status.ts";
import { leftEffectsSql, readUnindexedEffects } from "../left-effects/left-effect-sql.ts";
import { RETRYING_KEYS } from "../retries/retry-sql.ts";
import type { Sql } from "../sql.ts";
import { readChartTraits } from "./chart-traits.ts";
import { isPlainlyRunning, TROUBLED_KEYS, UNDECIDED_KEYS } from "./display-status-sql.ts";
import { shownStatusSql } from "./shown-status-sql.ts";
import { stopKeysSql } from "./stop-sql.ts";

/**
 * Counts statuses over three disjoint sets of instances, each found by an index. Completed and compensated instances,
 * which are most rows, are not read. Neither are the timers and calls of sleeping sagas.
 */
const COUNT = `
  SELECT i.project, i.machine_id AS "machineId", count(*)::int AS count,
         CASE WHEN troubled.subject IS NULL AND ${isPlainlyRunning("$1::jsonb")} THEN 'active'
              ELSE ${shownStatusSql("$1::jsonb", "$2::jsonb")} END AS status
  FROM (
    SELECT i.* FROM sagascope.instance i WHERE i.status = 'active'
    UNION ALL
    SELECT i.* FROM sagascope.instance i
    WHERE i.chart_id = ANY (ARRAY(SELECT id FROM sagascope.machine_version))
      AND i.status IN ('done', 'cancelled') AND i.phase IN ('failed', 'cancelled')
    UNION ALL
    SELECT i.* FROM ((${UNDECIDED_KEYS}) UNION SELECT machine_id, subject FROM (${leftEffectsSql("$2::jsonb")}) e) AS k
    JOIN sagascope.instance i USING (machine_id, subject)
    WHERE i.status = 'done' AND i.phase IN ('compensated', 'completed')) AS i
  LEFT JOIN (${TROUBLED_KEYS} UNION (${RETRYING_KEYS}) UNION (${stopKeysSql("$1::jsonb")})) AS troubled
    ON troubled.machine_id = i.machine_id AND troubled.subject = i.subject
  GROUP BY 1, 2, 4`;

/** The instances of one machine that have one status. */
export interface StatusCount {
  readonly project: string;
  readonly machineId: string;
  readonly status: ShownStatus;
  readonly count: number;
}

/** Count the stored instances by machine and status, except `completed` and `compensated`. */
export async function countStatuses(sql: Sql): Promise<readonly StatusCount[]> {
  const known = [await readChartTraits(sql), await readUnindexedEffects(sql)];
  const counts = await sql.query<StatusCount>("count statuses", COUNT, known);
  return counts.filter(({ status }) => status !== "completed" && status !== "compensated");
}
