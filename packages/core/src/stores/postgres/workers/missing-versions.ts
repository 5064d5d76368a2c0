/**
 * An SQL expression: why the worker that owns an instance's shard cannot run its version, or NULL. An instance that
 * has ended is held only while it has a pending call, such as a follow-up.
 *
 * @param instance - alias of a row of `sagascope.instance`
 */
export function heldBecause(instance: string): string {
  return `(
    SELECT w.missing_versions ->> ${instance}.chart_id::text
    FROM sagascope.lane_shard s JOIN sagascope.worker w ON w.id = s.owner
    WHERE s.project = ${instance}.project AND s.shard = sagascope.shard_of(${instance}.subject) AND (${instance}.status = 'active' OR EXISTS (
      SELECT FROM sagascope.effect held
      WHERE held.machine_id = ${instance}.machine_id AND held.subject = ${instance}.subject AND held.status = 'pending')))`;
}

/** A query for the ids of the chart versions that some running worker lacks. */
export const MISSING_CHARTS =
  "SELECT json_object_keys(w.missing_versions)::int FROM sagascope.worker w WHERE w.stopped_at IS NULL";
