import { childOfCall, descendantsOf } from "../instances/family-sql.ts";
import type { Sql } from "../sql.ts";

/** A command that waits for its call has no `claimed_until`. If it was passed on, its report names the saga that has the call. */
const END_BLOCKED = `
  WITH blocked AS (
    SELECT c.id, stop.error FROM sagascope.operator_command c
    CROSS JOIN LATERAL (SELECT coalesce(c.result -> 'cause', c.result) AS key) target
    CROSS JOIN LATERAL (
      SELECT json_build_object('name', l.errors -> -1 -> 'name', 'message', l.errors -> -1 -> 'message') AS error
      FROM (SELECT ${childOfCall("e")} ->> 'machineId' AS machine_id, ${childOfCall("e")} ->> 'subject' AS subject FROM sagascope.effect e
            WHERE e.machine_id = key ->> 'machineId' AND e.subject = key ->> 'subject' AND e.command_id = c.id
              AND e.finished_at IS NULL AND ${childOfCall("e")} IS NOT NULL OFFSET 0) child,
        LATERAL (SELECT child.machine_id, child.subject UNION ALL SELECT machine_id, subject FROM (${descendantsOf("child")}) d) member,
        LATERAL (SELECT * FROM sagascope.dead_letter WHERE machine_id = member.machine_id AND subject = member.subject OFFSET 0) l
      WHERE l.reason IN ('paused', 'max_attempts', 'unstorable_result') AND l.last_seen_at > c.requested_at LIMIT 1) stop
    WHERE c.project = $1 AND c.status = 'running' AND c.claimed_until IS NULL
    FOR UPDATE OF c SKIP LOCKED)
  UPDATE sagascope.operator_command c
  SET status = 'done', finished_at = clock_timestamp(),
      result = (c.result::jsonb || jsonb_build_object('outcome', 'dead_lettered', 'error', blocked.error))::json
  FROM blocked WHERE c.id = blocked.id
  RETURNING pg_notify('sagascope_change', json_build_object('c', ARRAY[c.id])::text)`;

/**
 * End the repairs that wait for a child saga which has stopped again. The parent's call stays parked until someone repairs
 * that child, so the operator, or a job's canary, would otherwise wait for ever.
 */
export async function endBlockedCommands(sql: Sql, project: string): Promise<void> {
  await sql.query("end commands whose child saga has stopped", END_BLOCKED, [project]);
}
