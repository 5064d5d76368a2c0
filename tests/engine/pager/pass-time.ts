// Incidents are read on the database's clock, so time passes by making the rows older.
import type pg from "pg";
import { PAUSED_DUE_AT } from "../../../packages/core/src/stores/paused-due-at.ts";

/** A running worker's heartbeat stays current, and so does the last evaluation of the alerts. */
const TIMES: readonly (readonly [table: string, columns: readonly string[], where?: string])[] = [
  ["instance", ["started_at", "updated_at", "finished_at", "resumed_at"]],
  ["effect", ["created_at", "started_at", "finished_at"]],
  ["effect", ["due_at"], `status = 'pending' AND due_at < '${PAUSED_DUE_AT}'`],
  ["effect", ["parked_at"], "parked_at IS NOT NULL"],
  ["service_pause", ["paused_at", "ends_at"]],
  ["timer", ["scheduled_at", "due_at"]],
  ["delivery", ["created_at", "due_at"]],
  ["saga_failure", ["failed_at"]],
  ["left_effect", ["ended_at"]],
  ["dead_letter", ["captured_at", "last_seen_at"]],
  ["work_entry", ["at"]],
  ["worker", ["started_at"]],
  ["worker", ["heartbeat_at", "stopped_at"], "stopped_at IS NOT NULL"],
  ["alert", ["raised_at", "silent_since", "recovered_at"]],
  ["alert_watch", ["resumed_at"]],
];

export async function passTime(pool: pg.Pool, minutes: number): Promise<void> {
  const by = `interval '${minutes} minutes'`;
  const updates = TIMES.map(
    ([table, columns, where = "true"]) =>
      `UPDATE sagascope.${table} SET ${columns.map((one) => `${one} = ${one} - ${by}`).join(", ")} WHERE ${where}`,
  );
  // The time is part of this table's key, so its rows cannot move in place.
  const counts = `
    CREATE TEMPORARY TABLE moved ON COMMIT DROP AS
      WITH taken AS (DELETE FROM sagascope.work_count WHERE grain = 'minute' RETURNING *) SELECT * FROM taken;
    UPDATE moved SET at = at - ${by};
    INSERT INTO sagascope.work_count SELECT * FROM moved`;
  // Every number of 13 digits in a gate's state is a time.
  const gates = `
    UPDATE sagascope.service_gate SET state = (
      SELECT string_agg(CASE WHEN token[1] ~ '^\\d{13}$' THEN (token[1]::bigint - ${minutes * 60_000})::text ELSE token[1] END, '' ORDER BY n)
      FROM regexp_matches(state::text, '"[^"]*"|\\d+|.', 'g') WITH ORDINALITY AS tokens (token, n))::jsonb`;
  const text = ["SET LOCAL session_replication_role = replica", ...updates, gates, counts].join(
    ";\n",
  );
  for (;;) {
    try {
      await pool.query(text);
      return;
    } catch (error) {
      // The worker's upkeep locks some of these rows in another order.
      if ((error as { code?: string }).code !== "40P01") throw error;
    }
  }
}
