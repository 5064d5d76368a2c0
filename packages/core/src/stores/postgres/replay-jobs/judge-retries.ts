import type { Sql } from "../sql.ts";
import { type Judged, RECENT_SECONDS } from "./judge-restarts.ts";

/**
 * Reads how the early attempt of each call in a command's report went. A step's call is stored only once its timer has
 * fired. A call that was rescheduled since the command has failed, unless its lookup has found it pending.
 * A cancelled call timed out.
 */
const LIST_ATTEMPTS = `
  SELECT c.id, c.finished_at > clock_timestamp() - interval '${RECENT_SECONDS} seconds' AS "isRecent", ARRAY(
    SELECT coalesce((
      SELECT CASE WHEN e.status = 'done' THEN 'processed'
                  WHEN e.status <> 'pending' THEN 'failed_again'
                  WHEN e.accepted_at IS NOT NULL THEN
                    CASE WHEN e.leased_by IS NULL AND e.started_at > c.requested_at
                      THEN CASE WHEN e.last_lookup -> 'misses' IS NULL THEN 'processed' ELSE 'failed_again' END ELSE 'open' END
                  WHEN e.leased_by IS NULL AND e.errors::text <> '[]' AND e.started_at > c.requested_at
                    AND e.due_at > greatest(e.started_at, c.finished_at) THEN 'failed_again'
                  ELSE 'open' END
      FROM sagascope.effect e
      WHERE e.machine_id = c.target ->> 'machineId' AND e.subject = c.target ->> 'subject' AND e.ref = retried ->> 'ref'
        AND coalesce(e.finished_at, 'infinity') > c.requested_at
      ORDER BY e.revision LIMIT 1), (
      SELECT 'open' FROM sagascope.timer t
      WHERE t.machine_id = c.target ->> 'machineId' AND t.subject = c.target ->> 'subject' AND t.due_at <= clock_timestamp() LIMIT 1), 'ignored')
    FROM json_array_elements(c.result -> 'effects') retried) AS outcomes
  FROM sagascope.operator_command c WHERE c.id = ANY ($1::text[])`;

/** An instance's outcome is the first of these that any of its calls has. */
const PRECEDENCE = ["failed_again", "open", "processed", "ignored"];

interface Row extends Omit<Judged, "outcome"> {
  readonly outcomes: readonly string[];
}

/** The outcomes of early attempts. The job waits for them, so that an outage that is not over costs only the canary an attempt. */
export async function judgeRetries(
  sql: Sql,
  commandIds: readonly string[],
): Promise<readonly Judged[]> {
  const rows = await sql.query<Row>("list early attempts", LIST_ATTEMPTS, [commandIds]);
  return rows.map(({ outcomes, ...row }) => {
    const outcome = PRECEDENCE.find((one) => outcomes.includes(one));
    return { ...row, outcome: outcome === "open" ? undefined : outcome };
  });
}
