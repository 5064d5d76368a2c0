import { LATE_MS } from "../../../alerts/raised-within.ts";
import {
  FAILED_START_AGE_MAX_MS,
  FAILED_START_EVENTS_MAX,
  FAILED_START_REASONS,
  type FilterStatus,
  UNUSED_PAYMENT_REASONS,
} from "../../../kernel/display-status.ts";
import { SERIAL } from "../../../operations/story/namesakes.ts";
import { LARGE_QUEUE } from "../../../ports/call-limits.ts";
import { PAUSED_REQUEST_STATE } from "../../../sagas/saga-state.ts";
import { PAUSED_DUE_AT } from "../../paused-due-at.ts";
import { isDeliveredAs } from "../outbox/event-identity.ts";
import { IS_CHART_TIMER } from "../timers/kept-timers.ts";
import { dueAfterHoldSql } from "../timers/timer-holds.ts";
import { heldBecause, MISSING_CHARTS } from "../workers/missing-versions.ts";
import { descendantsOf, mayBeChild, parentOfRow, withAncestors } from "./family-sql.ts";

const OWN = (row: string): string =>
  `${row}.machine_id = i.machine_id AND ${row}.subject = i.subject`;
const LATE = `statement_timestamp() - ${LATE_MS} * interval '1 ms'`;

/**
 * Whether an instance is held because its version's code is missing. The first condition skips the per-instance worker
 * lookup when no version is missing.
 */
export const IS_HELD = `i.chart_id IN (${MISSING_CHARTS}) AND ${heldBecause("i")} IS NOT NULL`;

/**
 * A condition on a row `e` of `sagascope.effect`: it is pending, and can advance its instance. A `forEach` that
 * waits for its items does not count, because they may all be dead-lettered. A call that waits for a child saga does;
 * it is the only parked call with progress.
 */
export const IS_PENDING_WORK = `e.status = 'pending' AND (e.due_at < '${PAUSED_DUE_AT}' OR e.progress IS NOT NULL)`;

/** A condition on a row `i` of `sagascope.instance`. */
export const HAS_NO_TIMER = `NOT EXISTS (SELECT FROM sagascope.timer t WHERE ${OWN("t")} AND ${IS_CHART_TIMER})`;

const HAS_NO_PENDING_CALL = `NOT EXISTS (SELECT FROM sagascope.effect e WHERE ${OWN("e")} AND ${IS_PENDING_WORK})`;

/** A condition on a row `i` of `sagascope.instance`: it has neither a pending service call nor a timer. */
export const HAS_NO_PENDING_WORK = `${HAS_NO_PENDING_CALL} AND ${HAS_NO_TIMER}`;

/** SQL conditions on the calls and timers of an instance `i`. */
interface WorkConditions {
  readonly hasNoPendingWork: string;
  readonly hasDeadCall: string;
}

const WORK_BY_LOOKUP: WorkConditions = {
  hasNoPendingWork: HAS_NO_PENDING_WORK,
  hasDeadCall: `EXISTS (SELECT FROM sagascope.effect e WHERE ${OWN("e")} AND e.status = 'dead')`,
};

/** Whether an event or timer was dead-lettered at the current revision of an instance `i`. */
export const HAS_DEAD_INPUT = `EXISTS (
  SELECT FROM sagascope.dead_letter l
  WHERE ${OWN("l")} AND l.revision = i.revision AND l.resolved_at IS NULL AND l.reason = 'max_attempts'
    AND l.source IN ('envelope', 'state'))`;

/**
 * Whether an instance is stuck. An instance in a dead-end state is not stuck while it has a queued delivery, which may
 * be the result of the call that has just finished.
 */
export const isStuck = (traits: string, work: WorkConditions = WORK_BY_LOOKUP): string => `
  ${work.hasNoPendingWork}
  AND (
    ${work.hasDeadCall}
    OR (i.states[1] ~ '${PAUSED_REQUEST_STATE}' AND (${traits} -> 'sagas') @> to_jsonb(i.chart_id))
    OR ${HAS_DEAD_INPUT}
    OR ((${traits} -> 'deadEnds' -> i.chart_id::text) @> to_jsonb(i.states) AND NOT EXISTS (
      SELECT FROM sagascope.delivery d
      WHERE hashtext(d.subject) = hashtext(i.subject) AND d.subject = i.subject AND d.sink = i.machine_id)))`;

const IS_OPEN_WITH_START_REASON = `l.resolved_at IS NULL AND l.reason IN ('${FAILED_START_REASONS.join("', '")}')`;

const SAMPLED_LETTERS_MAX = 1_000;

/** A cheap precheck, run once per query, that avoids reading events if no start has failed. True if the sample reaches its limit. */
const MAY_HAVE_FAILED_STARTS = `(
  SELECT count(*) = ${SAMPLED_LETTERS_MAX} OR count(*) FILTER (WHERE revision IS NULL AND machine_id IS NOT NULL) > 0
  FROM (SELECT revision, machine_id FROM sagascope.dead_letter l WHERE ${IS_OPEN_WITH_START_REASON} LIMIT ${SAMPLED_LETTERS_MAX}) sample)`;

/** Whether `l` is an open dead letter of event `e` that is a failed start: its machine has no instance for the subject. */
const IS_FAILED_START = `
  l.envelope_id = e.id AND l.source = 'envelope' AND l.machine_id IS NOT NULL
  AND ${IS_OPEN_WITH_START_REASON} AND ${isDeliveredAs("e", "l")}
  AND NOT EXISTS (SELECT FROM sagascope.instance s WHERE s.machine_id = l.machine_id AND s.subject = l.subject OFFSET 0)`;

/**
 * Whether an event with the subject of instance `i` failed to start a machine. That machine has no instance, so `i` shows the
 * status. Unrelated instances may share a numeric subject, so for such a subject `i` must have published or consumed the event.
 */
const HAS_FAILED_START = `${MAY_HAVE_FAILED_STARTS} AND EXISTS (
  SELECT FROM (
    SELECT seq, id, source, topic, type, subject, machine_id FROM sagascope.event
    WHERE subject = i.subject AND recorded_at > i.started_at - ${FAILED_START_AGE_MAX_MS} * interval '1 ms'
    ORDER BY seq DESC LIMIT ${FAILED_START_EVENTS_MAX}) e
  CROSS JOIN LATERAL (SELECT * FROM sagascope.dead_letter WHERE envelope_id = e.id OFFSET 0) l
  WHERE ${IS_FAILED_START} AND (i.subject !~ '${SERIAL.source}' OR e.machine_id = i.machine_id
    OR EXISTS (SELECT FROM sagascope.history h WHERE ${OWN("h")} AND h.cause_seq = e.seq OFFSET 0)) OFFSET 0)`;

/** A query for `machine_id` and `subject` of the instances that may meet {@link awaitsDeadEvent}, or have a dead-lettered input. */
export const DEAD_INPUT_KEYS = `
  SELECT machine_id, subject FROM sagascope.dead_letter
  WHERE resolved_at IS NULL AND machine_id IS NOT NULL AND reason IN ('max_attempts', 'unused_event', 'early_event', 'no_instance', 'corrupt')
  UNION SELECT i.machine_id, i.subject FROM sagascope.dead_letter l
  CROSS JOIN LATERAL (SELECT subject FROM sagascope.event e WHERE ${IS_FAILED_START} OFFSET 0) e
  CROSS JOIN LATERAL (SELECT machine_id, subject FROM sagascope.instance WHERE subject = e.subject OFFSET 0) i
  WHERE ${IS_OPEN_WITH_START_REASON} AND l.revision IS NULL AND l.machine_id IS NOT NULL`;

/**
 * Whether an instance `i` waits for an event that was dead-lettered because it came early, was invalid or failed in this state.
 * Also true for {@link HAS_FAILED_START}. A pending call makes it false. A pending timer does not, because it would end the wait
 * as if the event had never come.
 */
export const awaitsDeadEvent = (traits: string): string => `
  ${HAS_NO_PENDING_CALL} AND (EXISTS (
    SELECT FROM sagascope.dead_letter l, unnest(i.states) AS state
    WHERE ${OWN("l")} AND l.resolved_at IS NULL AND l.source = 'envelope'
      AND (l.reason IN ('unused_event', 'early_event', 'no_instance', 'corrupt') OR (l.reason = 'max_attempts' AND l.revision = i.revision))
      AND jsonb_exists(${traits} -> 'takenEvents' -> i.chart_id::text -> state, coalesce(
        (SELECT s.event FROM sagascope.subscription s WHERE s.topic = l.topic AND s.type = l.event_type AND s.sink = l.machine_id),
        regexp_replace(l.event_type, '^xsm[.][^.]*[.]', ''))) OFFSET 0)
  OR (${HAS_FAILED_START}))`;

/** Whether an instance has a late timer or call. A call that waits for a service's limit is not late. */
export const HAS_LATE_WORK = `
  EXISTS (SELECT FROM sagascope.timer t WHERE ${OWN("t")} AND t.due_at < ${LATE} AND ${dueAfterHoldSql("t.machine_id", "t.due_at")} < ${LATE})
  OR EXISTS (
    SELECT FROM sagascope.effect e
    WHERE ${OWN("e")} AND e.status = 'pending' AND e.queue IN ('', '${LARGE_QUEUE}') AND e.due_at < ${LATE}
      AND (e.leased_until IS NULL OR e.leased_until < statement_timestamp()))`;

/**
 * When the time budget of an instance `i` began. It starts again after a repair, and at the end of a call that was parked or
 * asked to retry later, because the budget allows for neither wait.
 */
export const BUDGET_START = `greatest(i.started_at, i.resumed_at, (
  SELECT max(coalesce(e.finished_at, statement_timestamp())) FROM sagascope.effect e
  WHERE ${OWN("e")} AND (e.was_parked OR e.errors::text LIKE '%"retryAfterMs":%')))`;

const BUDGET = "v.time_budget_ms * interval '1 ms'";

/** The calls are read only for an instance that is older than its budget. */
const BUDGET_END = `(CASE WHEN i.started_at + ${BUDGET} < statement_timestamp() THEN ${BUDGET_START} ELSE i.started_at END + ${BUDGET})`;

const isInOverdueState = (traits: string): string =>
  `jsonb_exists_any(${traits} -> 'overdueStates' -> i.chart_id::text, i.states)`;

/** The first state of an instance `i` that its chart tags as overdue, or null. */
export const overdueStateSql = (traits: string): string => `(
  SELECT state FROM unnest(i.states) AS state WHERE jsonb_exists(${traits} -> 'overdueStates' -> i.chart_id::text, state) LIMIT 1)`;

/**
 * A query for `machine_id`, `subject` and `due_at` of each instance in a state that its chart tags as overdue. `due_at` is its
 * last transition. It reads only the active instances of charts that have such states.
 */
export const inOverdueStatesSql = (traits: string): string => `
  SELECT i.machine_id, i.subject, i.updated_at AS due_at
  FROM jsonb_each(${traits} -> 'overdueStates') AS tagged CROSS JOIN LATERAL (
    SELECT machine_id, subject, updated_at FROM sagascope.instance
    WHERE chart_id = tagged.key::int AND status = 'active' AND jsonb_exists_any(tagged.value, states) OFFSET 0) i`;

/** Whether an instance is in an overdue state, has late work, or has exceeded its time budget, which does not cover compensation. */
export const isOverdue = (
  traits: string,
): string => `${isInOverdueState(traits)} OR ${HAS_LATE_WORK}
  OR (i.phase = 'running' AND (
    SELECT ${dueAfterHoldSql("i.machine_id", "budget.ends_at")} FROM (
      SELECT ${BUDGET_END} AS ends_at FROM sagascope.machine_version v WHERE v.id = i.chart_id OFFSET 0) budget) < ${LATE})`;

/**
 * A query for `machine_id`, `subject` and `due_at` of each late timer, late service call and exceeded time budget. It
 * covers every instance with the status `overdue`, except those of {@link inOverdueStatesSql}. `OFFSET 0` prevents a join that
 * would read every running instance.
 *
 * @param now - a SQL expression for the current time
 * @param scope - a SQL condition on the timers and calls
 */
export function lateWorkSql(now: string, scope = "true"): string {
  return `
    SELECT machine_id, subject, due_at FROM (
      SELECT machine_id, subject, ${dueAfterHoldSql("machine_id", "due_at")} AS due_at FROM sagascope.timer
      WHERE ${scope} AND due_at < ${now} - ${LATE_MS} * interval '1 ms'
      UNION ALL
      SELECT machine_id, subject, due_at FROM sagascope.effect
      WHERE ${scope} AND status = 'pending' AND queue IN ('', '${LARGE_QUEUE}') AND (leased_until IS NULL OR leased_until < ${now})
      UNION ALL
      SELECT i.machine_id, i.subject, ${dueAfterHoldSql("i.machine_id", "i.ends_at")}
      FROM sagascope.machine_version v CROSS JOIN LATERAL (
        SELECT machine_id, subject, ${BUDGET_END} AS ends_at FROM sagascope.instance i
        WHERE chart_id = v.id AND status = 'active' AND phase = 'running'
          AND started_at < statement_timestamp() - (v.time_budget_ms + ${LATE_MS}) * interval '1 ms' OFFSET 0) i
      WHERE v.time_budget_ms IS NOT NULL) AS due
    WHERE due_at < ${now} - ${LATE_MS} * interval '1 ms'`;
}

/** Timers and calls are indexed by project first. Without this condition, those that are not due would be read too. */
export const IN_A_PROJECT =
  "project = ANY (ARRAY(SELECT project FROM sagascope.machine UNION SELECT project FROM sagascope.machine_version))";

/** A query for the distinct `machine_id` and `subject` of the instances whose own work may make them stuck or overdue. */
export const TROUBLED_KEYS = `
  SELECT machine_id, subject FROM (${lateWorkSql("statement_timestamp()", IN_A_PROJECT)}) AS late
  UNION SELECT machine_id, subject FROM sagascope.effect WHERE status = 'dead'
  UNION ${DEAD_INPUT_KEYS}`;

/** A condition that needs no other row: an instance `i` that meets it is `active`, unless its calls, timers or dead letters say otherwise. */
export const isPlainlyRunning = (traits: string): string => `
  i.status = 'active' AND i.phase = 'running' AND i.chart_id NOT IN (${MISSING_CHARTS})
  AND (i.states[1] ~ '${PAUSED_REQUEST_STATE}' OR (${traits} -> 'deadEnds' -> i.chart_id::text) @> to_jsonb(i.states)
    OR ${isInOverdueState(traits)}) IS NOT TRUE`;

const hasUnknownOutcome = (row: string): string => `
  EXISTS (
    SELECT FROM sagascope.dead_letter l
    WHERE l.machine_id = ${row}.machine_id AND l.subject = ${row}.subject AND l.resolved_at IS NULL AND l.reason = 'unknown_outcome')`;

/**
 * A condition on a row `i` of `sagascope.instance`: it or a descendant has an open unknown outcome, or a descendant has not
 * finished compensating. Descendants are looked for only if the chart runs child sagas.
 */
export const isInDoubtSql = (traits: string): string => `
  (${hasUnknownOutcome("i")} OR CASE WHEN (${traits} -> 'parents') @> to_jsonb(i.chart_id) THEN EXISTS (
    SELECT FROM (${descendantsOf("i")}) d WHERE d.phase IN ('failed', 'compensating') OR ${hasUnknownOutcome("d")}) ELSE false END)`;

/** @param phases - a SQL list */
const parentsOfChildrenIn = (phases: string): string => `
  SELECT link.parent ->> 'machineId' AS machine_id, link.parent ->> 'subject' AS subject FROM (
    SELECT ${parentOfRow("c")} AS parent FROM sagascope.instance c
    WHERE c.chart_id = ANY (ARRAY(SELECT id FROM sagascope.machine_version))
      AND c.status IN ('active', 'done') AND c.phase IN (${phases}) AND ${mayBeChild("c")} OFFSET 0) link
  WHERE link.parent IS NOT NULL`;

/** A query for `machine_id` and `subject` of every instance with a descendant whose compensation has failed. */
export const ABOVE_FAILED_CHILDREN: string = withAncestors(parentsOfChildrenIn("'failed'"));

/** A query for `machine_id` and `subject` of every instance with an open unknown outcome of its own. */
export const UNKNOWN_OUTCOME_OWNERS = `
  SELECT DISTINCT machine_id, subject FROM sagascope.dead_letter WHERE resolved_at IS NULL AND reason = 'unknown_outcome'`;

/** A query for `machine_id` and `subject` of every instance that may have the status `outcome_unknown` or `in_doubt`. */
export const UNKNOWN_OUTCOME_KEYS: string = withAncestors(
  `${UNKNOWN_OUTCOME_OWNERS} UNION ${parentsOfChildrenIn("'failed', 'compensating'")}`,
);

/** Whether dead letter `l` is open and holds an unused event of a wait with a compensation. */
export const IS_UNUSED_PAYMENT: string = `l.resolved_at IS NULL AND l.reason IN ('${UNUSED_PAYMENT_REASONS.join("', '")}')
  AND CASE WHEN l.source = 'envelope' THEN strpos(l.errors::text, '"isOfCompensatedWait":true') > 0 END`;

const hasOwnUnusedPayment = (row: string): string => `EXISTS (
  SELECT FROM sagascope.dead_letter l WHERE l.machine_id = ${row}.machine_id AND l.subject = ${row}.subject AND ${IS_UNUSED_PAYMENT} OFFSET 0)`;

/** Whether an instance `i` or a descendant has the open dead letter of an event that a wait would compensate. */
export const hasUnusedPayment = (traits: string): string => `
  (${hasOwnUnusedPayment("i")} OR CASE WHEN (${traits} -> 'parents') @> to_jsonb(i.chart_id) THEN EXISTS (
    SELECT FROM (${descendantsOf("i")}) d WHERE ${hasOwnUnusedPayment("d")}) ELSE false END)`;

/** {@link UNKNOWN_OUTCOME_KEYS}, and every further instance that may have the status `needs_decision`. */
export const UNDECIDED_KEYS: string = withAncestors(
  `${UNKNOWN_OUTCOME_OWNERS} UNION ${parentsOfChildrenIn("'failed', 'compensating'")}
   UNION SELECT machine_id, subject FROM sagascope.dead_letter l WHERE ${IS_UNUSED_PAYMENT}`,
);

/**
 * Whether an instance was terminated, as opposed to being a cancelled saga. Both are stored as `cancelled`, but a
 * cancelled saga has compensated, so it is in its state `failed`.
 */
export const isTerminated = (traits: string): string => `
  i.status = 'cancelled' AND NOT (i.states = '{failed}' AND (${traits} -> 'sagas') @> to_jsonb(i.chart_id))`;

/** Whether a row `i` of `sagascope.instance` is stuck or paused by its own work, and not merely by a child saga. */
export const isStuckItself = (traits: string, work?: WorkConditions): string => `
  (CASE WHEN i.status <> 'active' OR i.phase = 'failed' OR (${IS_HELD}) THEN false ELSE (${isStuck(traits, work)}) IS TRUE END)`;

/** The stored values that an instance with each status can have, so that a filter can use `instance_list_idx`. */
export const STORED_AS = {
  held: { statuses: ["active"], phases: ["running", "compensating", "failed"] },
  stuck: { statuses: ["active"], phases: ["running", "compensating"] },
  outcome_unknown: { statuses: ["done", "cancelled"], phases: ["compensated", "cancelled"] },
  failed: { statuses: ["active", "done"], phases: ["failed"] },
  overdue: { statuses: ["active"], phases: ["running", "compensating"] },
  compensating: { statuses: ["active"], phases: ["compensating"] },
  active: { statuses: ["active"], phases: ["running"] },
  retrying: { statuses: ["active"], phases: ["running", "compensating"] },
  pending: { statuses: ["active"], phases: ["running", "compensating", "failed"] },
  paused: { statuses: ["active"], phases: ["running", "compensating"] },
  needs_decision: { statuses: ["done", "cancelled"], phases: ["compensated", "cancelled"] },
  terminated: { statuses: ["cancelled"], phases: ["cancelled"] },
  compensated: { statuses: ["done"], phases: ["compensated"] },
  cancelled: { statuses: ["cancelled"], phases: ["cancelled"] },
  in_doubt: { statuses: ["done"], phases: ["completed"] },
  effect_remains: { statuses: ["done", "cancelled"], phases: ["compensated", "cancelled"] },
  completed: { statuses: ["done"], phases: ["completed"] },
} as const satisfies Record<FilterStatus, { statuses: string[]; phases: string[] }>;
