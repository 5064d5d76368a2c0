import { WITHDRAWN_QUEUE } from "../../../ports/call-limits.ts";
import { BACKOFF_LABEL, STEP_OF_RETRY_STATE } from "../../../sagas/saga-names.ts";
import { UNFINISHED_STATE } from "../../../sagas/saga-state.ts";
import { PAUSED_DUE_AT } from "../../paused-due-at.ts";
import { isParkedCall, STORED_WAIT } from "./wait-sql.ts";

/** The last call of step `ref` that failed or timed out before the revision of row `w`. */
const lastFailedCall = (ref: string): string => `
  SELECT p.ref, p.src, p.status, p.errors, p.call FROM sagascope.effect p
  WHERE p.machine_id = w.machine_id AND p.subject = w.subject AND p.revision < w.revision AND p.ref = ${ref}
    AND p.status IN ('failed', 'cancelled')
  ORDER BY p.revision DESC LIMIT 1`;

/** The columns of {@link RETRYING_WORK} for each call `w`. */
const callsSql = (nextAt: string): string => `
  SELECT w.machine_id, w.subject, w.revision, w.ref, w.src, w.call, ${nextAt}, false, w.attempts,
         coalesce(w.errors -> -1, CASE WHEN p.status = 'failed' THEN p.errors -> -1 END),
         w.project, w.gate, w.gate_part, w.parked_at IS NOT NULL
  FROM sagascope.effect w LEFT JOIN LATERAL (${lastFailedCall("w.ref")}) p ON true`;

/**
 * The only definition of retrying work: the timers between the attempts of saga steps, the pending calls that follow
 * a failed attempt, and the parked calls, whose `due_at` is only a deadline. The conditions repeat those of `timer_retry_idx`,
 * `effect_retrying_idx` and `effect_parked_idx`. `error` is null after a step's timeout, and for a call that was never
 * sent. A callback that is running again has recovered, although its call stays pending.
 */
export const RETRYING_WORK = `
  SELECT w.machine_id, w.subject, w.revision, p.ref, p.src, p.call, w.due_at, true AS is_timer, 1 AS attempts,
         CASE WHEN p.status = 'failed' THEN p.errors -> -1 END AS error,
         w.project, NULL::text AS gate, NULL::text AS gate_part, false AS is_parked
  FROM sagascope.timer w CROSS JOIN LATERAL (${lastFailedCall(`substring(w.state FROM '${STEP_OF_RETRY_STATE}')`)}) p
  WHERE w.label LIKE '${BACKOFF_LABEL}'
  UNION ALL
  ${callsSql("CASE WHEN w.leased_by IS NULL THEN w.due_at END")}
  WHERE w.status = 'pending' AND w.parked_at IS NULL AND (w.errors::text <> '[]' OR coalesce(w.brief_call, w.call::text) LIKE '%"earlierAttempts":%')
    AND (w.errors::text <> '[]' OR p.ref IS NOT NULL)
    AND w.kind = 'invoke' AND w.accepted_at IS NULL AND w.queue <> '${WITHDRAWN_QUEUE}' AND w.due_at < '${PAUSED_DUE_AT}'
    AND (w.leased_by IS NULL OR w.call::text NOT LIKE '%"actor":{%"kind":"callback"%')
  UNION ALL
  ${callsSql("NULL::timestamptz")} WHERE ${isParkedCall("w")} AND w.kind = 'invoke'`;

/** A query for `machine_id` and `subject` of every retrying instance. */
export const RETRYING_KEYS = `SELECT DISTINCT machine_id, subject FROM (${RETRYING_WORK}) r`;

/** The name of a row `r` of {@link RETRYING_WORK}, given its instance `i`: a saga's call without an item's index, or else the service. */
export const RETRY_NAME = `CASE WHEN i.states[1] ~ '${UNFINISHED_STATE}' THEN split_part(r.ref, '[', 1) ELSE r.src END`;

/** A step's last failure starts a backoff too. The number of attempts is not in the chart, but the failure's event has the verdict. */
const IS_EXHAUSTED = `
  r.is_timer AND EXISTS (
    SELECT FROM sagascope.event v
    WHERE v.subject = r.subject AND v.machine_id = r.machine_id AND v.revision = r.revision AND v.recorded_at >= i.started_at
      AND v.envelope::text LIKE '%"willRetry":false%')`;

/** The `StoredRetry` of each retrying step of a row `i` of `sagascope.instance`, as a JSON array; null if there are none. */
export const retriesOfInstance = (condition = "true"): string => `
  CASE WHEN i.status = 'active' THEN (SELECT json_agg(steps) FROM (
    SELECT DISTINCT ON (1) ${RETRY_NAME} AS name, r.error, sagascope.whole(r.call, true) AS call, r.attempts, r.due_at AS "dueAt",
           count(*) OVER (PARTITION BY ${RETRY_NAME}) AS calls, ${IS_EXHAUSTED} AS "isExhausted", ${STORED_WAIT} AS wait
    FROM (${RETRYING_WORK}) r WHERE r.machine_id = i.machine_id AND r.subject = i.subject AND ${condition}
    ORDER BY 1, NOT r.is_parked, r.due_at, r.ref) steps) END`;

/** The `WaitingCall` of each step of a row `i` of `sagascope.instance` that waits for its service, as a JSON array; null if there are none. */
export const WAITS_OF_INSTANCE = `(
  SELECT json_agg(steps) FROM (
    SELECT DISTINCT ON (name) name, wait FROM (
      SELECT ${RETRY_NAME} AS name, ${STORED_WAIT} AS wait, r.is_parked, r.due_at, r.ref FROM (${RETRYING_WORK}) r
      WHERE i.status = 'active' AND r.machine_id = i.machine_id AND r.subject = i.subject AND r.gate IS NOT NULL OFFSET 0) calls
    WHERE wait IS NOT NULL ORDER BY name, NOT is_parked, due_at, ref) steps)`;
