// SQL that keeps a saga step's timeout `t` from running while its call `e` waits for a worker, a slot or memory.

import { SAGA_STATES } from "../../../sagas/saga-names.ts";
import { PAUSED_DUE_AT } from "../../paused-due-at.ts";

const STEPS = `${SAGA_STATES.steps}.`;

/** False for the timers for which no call needs to be read. */
export const MAY_BE_TIMEOUT = `(t.call_ref IS NOT NULL OR starts_with(t.state, '${STEPS}'))`;

/** Releases before 0.8.0 set `call_ref` only for limited calls. Their other timeouts are found by their state in a saga's chart. */
export const IS_TIMEOUT = `t.machine_id = e.machine_id AND t.subject = e.subject AND CASE
  WHEN t.call_ref IS NOT NULL THEN t.call_ref = e.ref
  WHEN t.state IN ('${STEPS}' || e.ref, '${STEPS}' || split_part(t.state, '.', 2) || '.' || e.ref || '.running') THEN (
    SELECT strpos(v.chart::text, '"sagaRecord"') > 0
    FROM sagascope.instance i JOIN sagascope.machine_version v ON v.id = i.chart_id
    WHERE i.machine_id = e.machine_id AND i.subject = e.subject) END`;

/** Whether the call's first attempt, or a retry that was due in time, has yet to start. An interrupted attempt keeps its timeout. */
export const AWAITS_LAUNCH = `(e.finished_at IS NULL AND e.leased_by IS NULL AND e.deaths = 0 AND e.accepted_at IS NULL
  AND CASE WHEN e.attempts = 0 THEN e.errors::text = '[]' ELSE e.due_at < t.due_at END)`;

const TIMEOUT_MS = "coalesce(t.timeout_ms, extract(epoch FROM t.due_at - t.scheduled_at) * 1000)";
const RESTARTED = `clock_timestamp() + ${TIMEOUT_MS} * interval '1 millisecond'`;
const IS_PAUSED = `t.due_at = '${PAUSED_DUE_AT}'`;

/** The columns that a relation of calls must have for the statements below. */
export const CALL_COLUMNS =
  "e.machine_id, e.subject, e.ref, e.finished_at, e.leased_by, e.deaths, e.accepted_at, e.attempts, e.errors, e.due_at";

/** The calls must be locked. A locked timer is then being ended by a commit, and waiting could deadlock with it. */
const moveTimeouts = (calls: string, condition: string, dueAt: string): string => `
  UPDATE sagascope.timer t
  SET call_ref = e.ref, timeout_ms = ${TIMEOUT_MS}, scheduled_at = clock_timestamp(), due_at = ${dueAt}, deliveries = 0, taken_by = NULL
  FROM ${calls} e CROSS JOIN LATERAL (
    SELECT t.machine_id, t.subject, t.ref FROM sagascope.timer t WHERE ${IS_TIMEOUT} AND (${condition}) IS TRUE FOR UPDATE SKIP LOCKED) own
  WHERE t.machine_id = own.machine_id AND t.subject = own.subject AND t.ref = own.ref`;

export const pauseTimeouts = (calls: string, condition: string = AWAITS_LAUNCH): string =>
  moveTimeouts(calls, condition, `'${PAUSED_DUE_AT}'`);

/** For calls as they were before their claim. A timeout that spans a service's retries is extended by the retry's wait. */
export const startTimeouts = (calls: string): string =>
  moveTimeouts(
    calls,
    `${IS_PAUSED} OR ${AWAITS_LAUNCH}`,
    `CASE WHEN ${IS_PAUSED} OR e.attempts = 0 THEN ${RESTARTED} ELSE t.due_at + (clock_timestamp() - e.due_at) END`,
  );

/** For calls that were leased without their worker's knowledge. */
export const restartTimeoutsSql = (calls: string): string =>
  moveTimeouts(calls, "e.deaths = 0 AND e.errors::text = '[]'", RESTARTED);
