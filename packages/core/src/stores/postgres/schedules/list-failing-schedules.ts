import type { Sql } from "../sql.ts";

/** A schedule is failing after this many failures in a row, or after one if its next run is further away than `PAUSE_MAX`. */
const FAILURES_MIN = 3;
const PAUSE_MAX = "interval '1 hour'";

/**
 * A query for the recent runs of the declared schedules; `n` is 1 for the newest. An occurrence that was skipped counts as
 * the next one, so that a run's `pause` never changes.
 */
export const RECENT_RUNS = `
  SELECT s.project, s.name, r.kind, r.machine, r.subject, r.n,
         coalesce(min(r.at) FILTER (WHERE r.kind <> 'manual') OVER (
           PARTITION BY s.project, s.name ORDER BY r.n ROWS BETWEEN UNBOUNDED PRECEDING AND 1 PRECEDING), s.next_at) - r.at AS pause
  FROM sagascope.schedule s, ROWS FROM (json_to_recordset(s.runs) AS (kind text, machine text, subject text, "scheduledFor" timestamptz))
    WITH ORDINALITY AS r (kind, machine, subject, at, n)
  WHERE s.next_at IS NOT NULL`;

/** Only a success ends a series of failures. The operator who starts a run sees its failure, so that does not count. */
const LIST = `
  SELECT min(name) AS schedule, array_agg(DISTINCT fingerprint) AS fingerprints FROM (
    SELECT r.*, i.machine_id,
           (SELECT fingerprint FROM sagascope.saga_failure WHERE machine_id = i.machine_id AND subject = i.subject),
           bool_or(i.phase = 'completed') OVER (PARTITION BY r.project, r.name, i.machine_id ORDER BY r.n) AS has_succeeded
    FROM (${RECENT_RUNS}) r CROSS JOIN LATERAL (
      SELECT machine_id, subject, phase FROM sagascope.instance
      WHERE subject = r.subject AND machine_id = coalesce(r.machine, machine_id) OFFSET 0) i) runs
  WHERE NOT has_succeeded AND fingerprint IS NOT NULL AND kind = 'scheduled'
  GROUP BY project, name, machine_id HAVING count(*) >= ${FAILURES_MIN} OR max(pause) > ${PAUSE_MAX} ORDER BY 1`;

interface FailingSchedule {
  readonly schedule: string;
  /** The groups of the runs that have failed since its last success. */
  readonly fingerprints: readonly string[];
}

/** No customer sees the refusal of a scheduled run, so it is never ordinary business. */
export function listFailingSchedules(sql: Sql): Promise<readonly FailingSchedule[]> {
  return sql.query<FailingSchedule>("list failing schedules", LIST);
}
