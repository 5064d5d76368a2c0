import { heldBecause, MISSING_CHARTS } from "@sagascope/core/internal";
import type pg from "pg";
import { type Finding, ok, problem } from "./finding.ts";

const WHAT = "held instances";

/**
 * Counts held instances by project and cause. Reads only instances of the chart versions that a running worker has
 * reported as missing.
 */
const LIST_HELD = `
  WITH missing AS (SELECT ARRAY(${MISSING_CHARTS}) AS charts)
  SELECT project, why, count(*)::int AS instances, min(subject) AS example
  FROM (
    SELECT i.project, i.machine_id, i.subject, ${heldBecause("i")} AS why FROM sagascope.instance i
    WHERE i.status = 'active' AND i.chart_id = ANY ((SELECT charts FROM missing)::int[])
    UNION
    SELECT i.project, i.machine_id, i.subject, ${heldBecause("i")}
    FROM missing JOIN sagascope.effect e ON e.status = 'pending' AND missing.charts <> '{}'
    JOIN sagascope.instance i ON i.machine_id = e.machine_id AND i.subject = e.subject AND i.status <> 'active'
    WHERE i.chart_id = ANY (missing.charts)) candidate
  WHERE why IS NOT NULL GROUP BY project, why ORDER BY project, why`;

interface HeldGroup {
  readonly project: string;
  readonly why: string;
  readonly instances: number;
  readonly example: string;
}

/**
 * Report instances whose chart version their worker cannot run. A worker detects this only when such an instance first
 * has work.
 */
export async function checkHeldInstances(pool: pg.Pool): Promise<readonly Finding[]> {
  const { rows } = await pool.query<HeldGroup>(LIST_HELD);
  if (rows.length === 0) return [ok(WHAT, "none reported by a running worker")];
  return rows.map(({ project, why, instances, example }) =>
    problem(
      WHAT,
      `${instances} in project '${project}', including '${example}', because ${why}`,
      "run 'sagascope project check' on the corrected code before you deploy it",
    ),
  );
}
