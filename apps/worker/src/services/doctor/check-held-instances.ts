import { heldBecause } from "@sagascope/core/internal";
import type pg from "pg";
import { type Finding, ok, problem } from "./finding.ts";

const WHAT = "held instances";

/**
 * Counts held instances by project and cause. Reads only instances of the chart versions that a running worker has
 * reported as missing.
 */
const LIST_HELD = `
  SELECT project, why, count(*)::int AS instances, min(subject) AS example
  FROM (
    SELECT i.project, i.subject, ${heldBecause("i")} AS why FROM sagascope.instance i
    WHERE i.status = 'active' AND i.chart_id = ANY (ARRAY(
      SELECT json_object_keys(missing_versions)::int FROM sagascope.worker WHERE stopped_at IS NULL))) candidate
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
