import type { DueWork } from "../../../alerts/due-work.ts";
import { CALL_IS_LIMITED } from "../effects/list-limits.ts";
import { escapedJson } from "../escaped-json.ts";
import { OLDEST_UNDELIVERED_AT } from "../feeds/list-feeds.ts";
import { IN_A_PROJECT } from "../instances/display-status-sql.ts";
import { descendantsOf } from "../instances/family-sql.ts";
import { dueAfterPauseSql } from "../retries/wait-sql.ts";
import { ACTIVE_RUN_SQL } from "../schedules/schedule-rows.ts";
import type { Sql } from "../sql.ts";
import { dueAfterHoldSql } from "../timers/timer-holds.ts";

const NOW = "statement_timestamp()";
const DUE_CALL = `${IN_A_PROJECT} AND status = 'pending' AND due_at <= ${NOW}`;

/**
 * The first occurrence that was skipped behind a run that is still active. Skipping advances `next_at`, so that column
 * alone does not show how long a schedule has been blocked.
 */
const BLOCKED_SINCE = `(
  SELECT min((run ->> 'scheduledFor')::timestamptz) FROM (
    SELECT run, bool_and(run ->> 'kind' = 'skipped' AND run ->> 'reason' <> 'paused') OVER (ORDER BY n) AS is_since_last_run
    FROM json_array_elements(s.runs) WITH ORDINALITY r (run, n)) runs
  WHERE is_since_last_run HAVING count(*) > 0 AND ${ACTIVE_RUN_SQL} IS NOT NULL)`;

const DEFINITION = escapedJson("s.definition");

/**
 * The last time at which the latest run of the schedule `s`, or one of its children, waited for a paused or unavailable service.
 * Such a wait does not make the next run late: a pause raises no alert, and an outage raises a separate one.
 */
const RUN_WAITED_UNTIL = `(
  SELECT coalesce(max(CASE WHEN e.status = 'pending' THEN coalesce(e.accepted_at, ${NOW}) ELSE e.finished_at END), '-infinity')
  FROM (SELECT ${DEFINITION} #>> '{target,machine}' AS machine_id, coalesce(${ACTIVE_RUN_SQL}, s.last_subject) AS subject OFFSET 0) run
  CROSS JOIN LATERAL (
    SELECT run.machine_id, run.subject UNION ALL SELECT machine_id, subject FROM (${descendantsOf("run")}) children) family
  CROSS JOIN LATERAL (
    SELECT status, accepted_at, finished_at FROM sagascope.effect
    WHERE machine_id = family.machine_id AND subject = family.subject AND was_parked OFFSET 0) e)`;

/** With `overlap: "wait"`, `next_at` stays in the past while a run is active. Otherwise that happens only without a worker. */
const SCHEDULE_DUE_SINCE = `
  CASE ${DEFINITION} ->> 'overlap' WHEN 'allow' THEN next_at ELSE least(
    greatest(least(next_at, ${BLOCKED_SINCE}), ${RUN_WAITED_UNTIL}), CASE WHEN ${DEFINITION} ->> 'overlap' = 'skip' THEN next_at END) END`;

/** For each kind, a query for every pending item's project and name, and the time from which it is due. */
const PENDING: Readonly<Record<DueWork["kind"], string>> = {
  delivery: `SELECT project, sink, ${dueAfterHoldSql("sink", "due_at")} FROM sagascope.delivery WHERE kind <> 'relay'`,
  // While a destination is down, each attempt postpones `due_at`.
  relay: `SELECT project, sink, ${dueAfterPauseSql("least(created_at, due_at)")} FROM sagascope.delivery d WHERE kind = 'relay'`,
  timer: `
    SELECT project, machine_id, ${dueAfterHoldSql("machine_id", "due_at")} FROM sagascope.timer
    WHERE ${IN_A_PROJECT} AND due_at <= ${NOW}`,
  call: `
    SELECT project, machine_id, greatest(due_at, leased_until) FROM sagascope.effect WHERE ${DUE_CALL} AND NOT ${CALL_IS_LIMITED}`,
  "limited-call": `
    SELECT project, machine_id || '/' || src, greatest(due_at, leased_until) FROM sagascope.effect
    WHERE ${DUE_CALL} AND ${CALL_IS_LIMITED}`,
  "scheduled-event": `
    SELECT coalesce(t.project, ''), e.topic, greatest(e.due_at, e.set_at)
    FROM sagascope.scheduled_event e LEFT JOIN sagascope.topic t ON t.name = e.topic WHERE e.due_at <= ${NOW}`,
  schedule: `
    SELECT project, name, ${SCHEDULE_DUE_SINCE} FROM sagascope.schedule s WHERE next_at IS NOT NULL AND NOT is_paused OFFSET 0`,
  feed: `
    SELECT f.project, f.name, greatest(oldest.at, f.registered_at)
    FROM sagascope.feed f JOIN sagascope.feed_stream s ON s.id = f.stream_id JOIN sagascope.feed_cursor c ON c.feed_id = f.id
    CROSS JOIN LATERAL (SELECT ${OLDEST_UNDELIVERED_AT} AS at OFFSET 0) oldest
    WHERE f.declared AND oldest.at IS NOT NULL`,
  command: `
    SELECT project, kind, CASE status WHEN 'waiting' THEN requested_at ELSE claimed_until END
    FROM sagascope.operator_command WHERE status IN ('waiting', 'running')`,
  job: `
    SELECT project, kind, greatest(created_at, resumed_at, looked_at) FROM sagascope.replay_job WHERE state = 'running'`,
  outbox: `
    SELECT '', topic, greatest(available_at, created_at) FROM sagascope.outbox_message
    WHERE status = 'pending' AND available_at <= ${NOW}`,
};

const ALL_KINDS = Object.keys(PENDING) as readonly DueWork["kind"][];

/** All work that is due, oldest first. Health, metrics, alerts, the overview and `doctor` read this one list. */
export function listDueWork(
  sql: Sql,
  kinds: readonly DueWork["kind"][] = ALL_KINDS,
): Promise<readonly DueWork[]> {
  const oldestOfEachKind = kinds.map(
    (kind) => `
    SELECT project, '${kind}' AS kind, name, extract(epoch FROM ${NOW} - min(since))::float8 AS "oldestSeconds"
    FROM (${PENDING[kind]}) item (project, name, since) WHERE since <= ${NOW} GROUP BY project, name`,
  );
  return sql.query<DueWork>(
    "list due work",
    `${oldestOfEachKind.join(" UNION ALL ")} ORDER BY 4 DESC, 1, 2, 3`,
  );
}
