import { CANCEL_EVENT, UNDO_EVENT } from "../../../envelope/event-names.ts";
import type { HeldTimers } from "../../../ports/intake-store.ts";
import { NOW } from "../now.ts";
import type { Sql } from "../sql.ts";
import { IS_KEPT_TIMER } from "./kept-timers.ts";
import { isHeldSql } from "./timer-holds.ts";
import { storedAt } from "./timer-order.ts";

const IS_HELD = `t.project = $1 AND t.due_at <= ${NOW} AND ${isHeldSql("t", "$2::jsonb")}`;

const IS_CANCELLATION = `(
  SELECT coalesce(
    (SELECT r.event FROM sagascope.subscription r WHERE r.topic = d.topic AND r.type = e.type AND r.sink = d.sink),
    regexp_replace(e.type, '^xsm[.][^.]*[.]', '')) = ANY ($3::text[])
  FROM sagascope.event e WHERE e.seq = d.event_seq AND e.recorded_at = d.event_at)`;

/** Whether the delivery `d` waits for a timer that does more than expire a kept event. */
const FOLLOWS_OTHER_TIMER = `EXISTS (
  SELECT FROM sagascope.timer t
  WHERE t.machine_id = d.sink AND t.subject = d.subject AND (t.due_at <= ${storedAt("d")} AND NOT ${IS_KEPT_TIMER}) IS TRUE OFFSET 0)`;

/** Skips locked deliveries until its next run, so that it never waits for a commit. */
const PASS = `
  WITH passing AS (
    SELECT d.id, min(t.due_at) AS due_at FROM sagascope.timer t CROSS JOIN LATERAL (
      SELECT d.id FROM sagascope.delivery d
      WHERE hashtext(d.subject) = hashtext(t.subject) AND CASE
        WHEN d.subject = t.subject AND d.sink = t.machine_id AND d.kind = 'queue' AND ${storedAt("d")} >= t.due_at
        THEN ${IS_CANCELLATION} OR NOT ${FOLLOWS_OTHER_TIMER} END
      FOR UPDATE SKIP LOCKED) d
    WHERE ${IS_HELD} GROUP BY d.id
  ), passed AS (
    UPDATE sagascope.delivery d SET scheduled_for = p.due_at - interval '1 microsecond' FROM passing p WHERE d.id = p.id
  )
  SELECT FROM sagascope.timer t WHERE ${IS_HELD} LIMIT 1`;

/** See `IntakeStore.passHeldTimers`. */
export async function passHeldTimers(
  sql: Sql,
  project: string,
  held: readonly HeldTimers[],
): Promise<boolean> {
  const values = [project, JSON.stringify(held), [CANCEL_EVENT, UNDO_EVENT]];
  return (await sql.query("pass held timers", PASS, values)).length > 0;
}
