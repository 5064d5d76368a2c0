// What has stopped a family of sagas. `OFFSET 0` keeps each subquery a lookup, because an incident makes the statistics wrong.
import { PAUSED_REQUEST_STATE } from "../../../sagas/saga-state.ts";
import {
  HAS_DEAD_INPUT,
  HAS_LATE_WORK,
  HAS_NO_PENDING_WORK,
  IS_HELD,
} from "./display-status-sql.ts";
import { childOfCall, descendantsOf, hasKey, mayBeChild, parentOfRow } from "./family-sql.ts";
import { HAS_FAILING_LOOKUPS } from "./pending-sql.ts";

const OWN_CALLS =
  "FROM sagascope.effect e WHERE e.machine_id = i.machine_id AND e.subject = i.subject";

const openLetters = (row: string, reason: string): string => `
  FROM sagascope.dead_letter l
  WHERE l.machine_id = ${row}.machine_id AND l.subject = ${row}.subject AND l.resolved_at IS NULL AND l.reason = '${reason}'`;

const HAS_STOPPED_STEP = `(i.states[1] ~ '${PAUSED_REQUEST_STATE}' OR EXISTS (SELECT ${OWN_CALLS} AND e.status = 'dead' OFFSET 0))`;

/** The dead letter is what Incidents counts. It stays open while a replay runs the step again. */
const IS_PAUSED = `${HAS_STOPPED_STEP} AND EXISTS (SELECT ${openLetters("i", "paused")} OFFSET 0)`;

/**
 * The `Stop` of the child saga that call `e` waits for, or of one further down; null if none has stopped. A limited role may
 * read this of children that it cannot see, so it must never return anything else.
 */
export const STOP_OF_CHILD = `(CASE WHEN e.status = 'pending' AND ${childOfCall("e")} IS NOT NULL THEN (
  WITH RECURSIVE awaited AS (
    SELECT ${childOfCall("e")}::jsonb AS key
    UNION
    SELECT deeper.key FROM awaited CROSS JOIN LATERAL (
      SELECT ${childOfCall("link")}::jsonb AS key, link.status FROM sagascope.effect link
      WHERE ${hasKey("link", "awaited.key")} OFFSET 0) deeper
    WHERE deeper.status = 'pending' AND deeper.key IS NOT NULL)
  SELECT min(CASE WHEN ${IS_PAUSED} THEN 'paused'
                  WHEN (${HAS_STOPPED_STEP} OR ${HAS_DEAD_INPUT}) AND ${HAS_NO_PENDING_WORK} THEN 'stuck' END)
  FROM awaited CROSS JOIN LATERAL (
    SELECT machine_id, subject, status, states, revision FROM sagascope.instance i WHERE ${hasKey("i", "awaited.key")} LIMIT 1) i
  WHERE i.status = 'active') END)`;

/**
 * A query for `machine_id` and `subject` of every ancestor of a child saga that may need a person, with that `child_machine`.
 * A limited role may read the rows of its own machines, whichever children they have.
 */
export const ABOVE_TROUBLED_CHILDREN = `
  WITH RECURSIVE above AS (
    SELECT machine_id, subject, machine_id AS child_machine, false AS is_above FROM (
      SELECT machine_id, subject FROM sagascope.effect WHERE status = 'dead'
      UNION ALL SELECT machine_id, subject FROM sagascope.effect e WHERE ${HAS_FAILING_LOOKUPS}
      UNION ALL SELECT machine_id, subject FROM sagascope.dead_letter
      WHERE resolved_at IS NULL AND machine_id IS NOT NULL AND reason IN ('paused', 'max_attempts', 'unknown_outcome')) troubled
    WHERE ${mayBeChild("troubled")}
    UNION
    SELECT link.parent ->> 'machineId', link.parent ->> 'subject', child_machine, true FROM above CROSS JOIN LATERAL (
      SELECT ${parentOfRow("member")} AS parent FROM sagascope.instance member
      WHERE ${mayBeChild("above")} AND member.machine_id = above.machine_id AND member.subject = above.subject LIMIT 1) link
    WHERE link.parent IS NOT NULL)
  SELECT machine_id, subject, child_machine FROM above WHERE is_above`;

/** A query for `machine_id` and `subject` of the instances that may have a `Stop`. */
export const stopKeysSql = (traits: string): string => `
  SELECT machine_id, subject FROM sagascope.dead_letter WHERE resolved_at IS NULL AND reason = 'paused'
  UNION SELECT machine_id, subject FROM (${ABOVE_TROUBLED_CHILDREN}) ancestors WHERE ${traits} -> 'parents' <> '[]'`;

/** The `Stop` of a row `i` of `sagascope.instance`, or null. With late work, a paused saga stays overdue: that needs a worker. */
export const stopSql = (traits: string): string => `
  (CASE WHEN i.status <> 'active' OR i.phase = 'failed' OR (${IS_HELD}) THEN NULL
        WHEN ${IS_PAUSED} THEN CASE WHEN NOT (${HAS_LATE_WORK}) THEN 'paused' END
        WHEN (${traits} -> 'parents') @> to_jsonb(i.chart_id) THEN (SELECT min(${STOP_OF_CHILD}) ${OWN_CALLS}) END)`;

/**
 * True if a family's open `unknown_outcome` dead letters are all late successes, and no member is failed or compensating.
 * Null if it has neither such a dead letter nor such a member.
 */
export const needsDecision = (traits: string): string => `(
  SELECT bool_and(CASE WHEN member.phase IN ('failed', 'compensating') THEN false ELSE (
    SELECT bool_and(l.errors -> -1 ->> 'name' = 'LateSuccess') ${openLetters("member", "unknown_outcome")}) END)
  FROM (
    SELECT i.machine_id, i.subject, i.phase
    UNION ALL
    SELECT machine_id, subject, phase FROM (${descendantsOf("i")}) d WHERE (${traits} -> 'parents') @> to_jsonb(i.chart_id)) member)`;
