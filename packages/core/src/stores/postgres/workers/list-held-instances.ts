import type { HeldInstances } from "../../../alerts/engine-facts.ts";
import type { Sql } from "../sql.ts";

/** Maximum instances counted per version, which bounds the cost when very many are held. */
const COUNTED_MAX = 10_000;

/**
 * Applies the same rule as `heldBecause`, but starts from the workers' reports of missing versions, so no instance is
 * read unless a version is missing. Instances are read in the order of `instance_list_idx`, which prevents a sequential
 * scan and keeps `example` stable. An instance that has ended is held while it has a pending call.
 */
const LIST = `
  WITH missing AS (
    SELECT s.project, v.key::int AS chart_id, v.value AS why, array_agg(s.shard) AS shards
    FROM sagascope.worker w
    CROSS JOIN json_each_text(w.missing_versions) v
    JOIN sagascope.lane_shard s ON s.owner = w.id
    WHERE w.stopped_at IS NULL
    GROUP BY 1, 2, 3
  )
  SELECT m.project, held.machine_id AS "machineId", m.chart_id AS "chartId", m.why, min(held.subject) AS example,
         least(count(*), $1::int)::int AS count, count(*) > $1::int AS "isLowerBound"
  FROM missing m CROSS JOIN LATERAL (
    (SELECT i.machine_id, i.subject FROM sagascope.instance i
    WHERE i.chart_id = m.chart_id AND i.status = 'active'
      AND i.project = m.project AND sagascope.shard_of(i.subject) = ANY (m.shards)
    ORDER BY i.phase, i.started_at LIMIT $1::int + 1)
    UNION ALL
    (SELECT DISTINCT i.machine_id, i.subject FROM (
       SELECT machine_id, subject FROM sagascope.effect
       WHERE project = m.project AND status = 'pending' AND shard = ANY (m.shards)
         AND machine_id = (SELECT machine_id FROM sagascope.machine_version WHERE id = m.chart_id) LIMIT $1::int + 1) e
     CROSS JOIN LATERAL (
       SELECT machine_id, subject, chart_id, status FROM sagascope.instance
       WHERE machine_id = e.machine_id AND subject = e.subject LIMIT 1) i
     WHERE i.chart_id = m.chart_id AND i.status <> 'active')
  ) held
  GROUP BY 1, 2, 3, 4 ORDER BY count DESC, 2, 3, 4`;

/**
 * List the instances that their worker cannot run, by chart version, the largest group first. A worker reports a
 * missing version only once an instance of that version has work.
 */
export function listHeldInstances(sql: Sql): Promise<readonly HeldInstances[]> {
  return sql.query<HeldInstances>("list held instances", LIST, [COUNTED_MAX]);
}
