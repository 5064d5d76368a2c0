import { IS_KEPT_TIMER } from "./kept-timers.ts";

/** The prefix of the settings that each store a `HoldState`. */
export const HOLD_KEY_PREFIX = "timer-hold.";

const excusedAt = (field: string): string =>
  `to_timestamp((s.value #>> '{excused,${field}}')::float8 / 1000)`;

/**
 * A JSON object with a time for each machine that was held recently, or NULL. It is evaluated once per statement. Older holds are
 * left out, so that the row of a removed intake does not widen another's.
 */
const byMachine = (time: string): string => `(
  SELECT jsonb_object_agg(machine, at) FROM (
    SELECT machine, ${time} AS at FROM sagascope.setting s, json_array_elements_text(s.value -> 'machines') machine
    WHERE starts_with(s.key, '${HOLD_KEY_PREFIX}') AND ${excusedAt("untilMs")} > statement_timestamp() - interval '1 hour'
    GROUP BY machine) held)`;

/**
 * The time from which a machine's work counts as waiting: `dueAt`, or the end of an intake's hold on its timers. It is never before
 * `dueAt`, so a condition on that column can stay in front of it, for the index.
 */
export const dueAfterHoldSql = (machine: string, dueAt: string): string => `
  CASE WHEN ${dueAt} > (${byMachine(`min(${excusedAt("fromMs")})`)} ->> ${machine})::timestamptz
    THEN greatest(${dueAt}, (${byMachine(`max(${excusedAt("untilMs")})`)} ->> ${machine})::timestamptz) ELSE ${dueAt} END`;

/**
 * Whether a timer is among the `HeldTimers` in a `jsonb` array. Its instance is read only if the timer's own state does not
 * settle that.
 */
export const isHeldSql = (timer: string, held: string): string => `EXISTS (
  SELECT FROM jsonb_to_recordset(${held}) h ("machineId" text, "afterMs" float8, "exceptStates" text[])
  WHERE h."machineId" = ${timer}.machine_id AND ${timer}.due_at > to_timestamp(h."afterMs" / 1000)
    AND (${timer}.state <> ALL (h."exceptStates") OR (
      SELECT own.states <@ h."exceptStates" FROM sagascope.instance own
      WHERE own.machine_id = ${timer}.machine_id AND own.subject = ${timer}.subject) IS NOT TRUE) OFFSET 0)`;

const HELD_NOW = `(
  SELECT jsonb_agg(one) FROM sagascope.setting s, json_array_elements(s.value -> 'held') one
  WHERE starts_with(s.key, '${HOLD_KEY_PREFIX}') AND ${excusedAt("untilMs")} > statement_timestamp())`;

/** Whether an instance has a timer that is due and waits for an intake, according to the hold state that workers last stored. */
export const hasHeldTimerSql = (instance: string): string => `EXISTS (
  SELECT FROM sagascope.timer t
  WHERE t.machine_id = ${instance}.machine_id AND t.subject = ${instance}.subject AND NOT ${IS_KEPT_TIMER}
    AND t.due_at <= statement_timestamp() AND ${isHeldSql("t", HELD_NOW)})`;
