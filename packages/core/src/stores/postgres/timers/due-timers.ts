import type { TimerPage, TimerPlace } from "../../../ports/engine-store.ts";
import type { HeldTimers } from "../../../ports/intake-store.ts";
import type { TimerRecord } from "../../../ports/records.ts";
import { NO_FLOOR } from "../growth/due-floor.ts";
import { NOW } from "../now.ts";
import type { Sql } from "../sql.ts";
import {
  AWAITS_LAUNCH,
  CALL_COLUMNS,
  IS_TIMEOUT,
  MAY_BE_TIMEOUT,
  pauseTimeouts,
} from "./step-timeouts.ts";
import { isHeldSql } from "./timer-holds.ts";
import { UNPUBLISHED, waitsForEvent } from "./timer-order.ts";

export const TIMER_COLUMNS =
  "machine_id, subject, ref, revision, event, label, cause_event_id, cause_depth, correlation_id, traceparent, deliveries, attempts";

const IN_ORDER = "due_at, machine_id, subject, ref";

const CURSOR = "(coalesce($5::timestamptz, '-infinity'), $6::text, $7::text, $8::text)";

/** Whether the instance of timer `p` has another timer that an earlier page skipped and that must fire first. */
const FOLLOWS_SKIPPED = `$5::timestamptz IS NOT NULL AND EXISTS (
  SELECT FROM sagascope.timer e
  WHERE e.machine_id = p.machine_id AND e.subject = p.subject
    AND ((e.due_at, e.machine_id, e.subject, e.ref) <= ${CURSOR} AND e.taken_by IS DISTINCT FROM $4) IS TRUE)`;

/**
 * Takes a page of due timers. A timer that waits for earlier work of its instance is left out, and not counted as
 * dispatched. The timeout of a call that still waits to start is paused instead, whichever worker released that call.
 *
 * Each timer that this worker takes is counted as dispatched once; a restarted worker has a new id and counts it again.
 * A timer that is locked by a commit that is ending it is skipped, so that this read and that commit do not wait for
 * each other. A full page repeats its last row as the cursor for the next page, whichever worker that row belongs to.
 */
const dueTimersSql = (condition: string): string => `
  WITH ${UNPUBLISHED}, page AS MATERIALIZED (
    SELECT ${TIMER_COLUMNS}, due_at, taken_by, CASE WHEN ${MAY_BE_TIMEOUT} THEN (
      SELECT e.id FROM sagascope.effect e WHERE ${IS_TIMEOUT} AND ${AWAITS_LAUNCH} LIMIT 1) END AS waiting_call
    FROM sagascope.timer t
    WHERE project = $1 AND due_at <= ${NOW} AND shard = ANY ($2::smallint[])
      AND due_at >= coalesce($5::timestamptz, '-infinity')
      AND (${IN_ORDER}) > ${CURSOR} ${condition}
    ORDER BY ${IN_ORDER} LIMIT $3
  ), waiting_calls AS MATERIALIZED (
    SELECT ${CALL_COLUMNS} FROM sagascope.effect e
    WHERE e.id = ANY (ARRAY(SELECT waiting_call FROM page WHERE waiting_call IS NOT NULL)) FOR UPDATE SKIP LOCKED
  ), paused AS (${pauseTimeouts("waiting_calls")}
  ), free AS MATERIALIZED (
    SELECT * FROM page p WHERE waiting_call IS NULL AND (${waitsForEvent("p")} OR ${FOLLOWS_SKIPPED}) IS NOT TRUE
  ), fresh AS (
    SELECT t.machine_id, t.subject, t.ref FROM free p
    JOIN sagascope.timer t
      ON t.machine_id = p.machine_id AND t.subject = p.subject AND t.ref = p.ref AND t.due_at = p.due_at
    WHERE t.taken_by IS DISTINCT FROM $4 FOR UPDATE OF t SKIP LOCKED
  ), taken AS (
    UPDATE sagascope.timer t SET deliveries = t.deliveries + 1, taken_by = $4
    FROM fresh f WHERE t.machine_id = f.machine_id AND t.subject = f.subject AND t.ref = f.ref
    RETURNING t.*
  )
  SELECT ${TIMER_COLUMNS}, "dueAt", role FROM (
    SELECT ${TIMER_COLUMNS}, due_at, due_at::text AS "dueAt", 'free' AS role FROM taken
    UNION ALL
    SELECT ${TIMER_COLUMNS}, due_at, due_at::text AS "dueAt", 'free' FROM free WHERE taken_by = $4
    UNION ALL
    (SELECT ${TIMER_COLUMNS}, due_at, due_at::text AS "dueAt", 'last' FROM page ORDER BY ${IN_ORDER} OFFSET $3::int - 1 LIMIT 1)
    UNION ALL
    (SELECT ${TIMER_COLUMNS}, due_at, due_at::text AS "dueAt", 'some wait' FROM page
     WHERE (SELECT count(*) FROM free) < (SELECT count(*) FROM page) LIMIT 1)
  ) due
  ORDER BY ${IN_ORDER}`;

const DUE_TIMERS = dueTimersSql("");
const UNHELD_DUE_TIMERS = dueTimersSql(`AND NOT ${isHeldSql("t", "$9::jsonb")}`);

const COUNT_TRY = `
  UPDATE sagascope.timer SET attempts = greatest(0, attempts + $5::int)
  WHERE machine_id = $1 AND subject = $2 AND ref = $3 AND revision = $4`;

export interface TimerRow {
  readonly machine_id: string;
  readonly subject: string;
  readonly ref: string;
  readonly revision: number;
  readonly event: string;
  readonly label: string;
  readonly cause_event_id: string;
  readonly cause_depth: number;
  readonly correlation_id: string | null;
  readonly traceparent: string | null;
  readonly deliveries: number;
  readonly attempts: number;
}

interface DueRow extends TimerRow {
  readonly dueAt: string;
  /**
   * `free` rows are timers to fire. `last` is the next page's cursor, and `some wait` signals that timers were left out
   * to wait for earlier work.
   */
  readonly role: "free" | "last" | "some wait";
}

/**
 * Take the timers that are due by the database's clock for this worker, soonest first.
 *
 * @param floor - a `DueFloor`. It acts as a cursor, so even a wrong one cannot reorder an instance's timers.
 */
export async function dueTimers(
  sql: Sql,
  { project, workerId }: { readonly project: string; readonly workerId: string },
  shards: readonly number[],
  limit: number,
  after?: TimerPlace,
  floor = NO_FLOOR,
  held: readonly HeldTimers[] = [],
): Promise<TimerPage> {
  const place = [
    after?.dueAt ?? (floor === NO_FLOOR ? null : floor),
    after?.machineId ?? "",
    after?.subject ?? "",
    after?.ref ?? "",
  ];
  const values = [project, shards, limit, workerId, ...place];
  if (held.length > 0) values.push(JSON.stringify(held));
  const text = held.length > 0 ? UNHELD_DUE_TIMERS : DUE_TIMERS;
  const rows = await sql.query<DueRow>("read due timers", text, values);
  const last = rows.find(({ role }) => role === "last");
  return {
    timers: rows.filter(({ role }) => role === "free").map(toTimer),
    cutAt: last && placeOf(last),
    ...(rows.some(({ role }) => role === "some wait") ? { hasWaiting: true } : {}),
  };
}

/** Count an attempt for a timer that is fired in isolation, or undo that count. */
export async function countTimerTry(
  sql: Sql,
  { machineId, subject, ref, revision }: TimerRecord,
  change: "begins" | "is over",
): Promise<void> {
  const by = change === "begins" ? 1 : -1;
  await sql.query("count timer attempt", COUNT_TRY, [machineId, subject, ref, revision, by]);
}

function placeOf({ dueAt, machine_id, subject, ref }: DueRow): TimerPlace {
  return { dueAt, machineId: machine_id, subject, ref };
}

export function toTimer(row: TimerRow): TimerRecord {
  return {
    machineId: row.machine_id,
    subject: row.subject,
    ref: row.ref,
    revision: row.revision,
    event: row.event,
    label: row.label,
    causeEventId: row.cause_event_id,
    causeDepth: row.cause_depth,
    ...(row.correlation_id === null ? {} : { correlationId: row.correlation_id }),
    ...(row.traceparent === null ? {} : { traceparent: row.traceparent }),
    deliveries: row.deliveries,
    attempts: row.attempts,
  };
}
