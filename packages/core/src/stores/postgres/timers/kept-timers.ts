import { CANCEL_AFTER_TIMER } from "../../../ports/cancel-after.ts";
import { KEPT_TIMER_EVENT } from "../../../ports/kept-events.ts";

/** Whether the timer `t` can advance its instance. A kept event's timer only dead-letters the event, and the `cancelAfterMs` timer only cancels. */
export const IS_CHART_TIMER: string = `t.event <> '${KEPT_TIMER_EVENT}' AND t.ref <> '${CANCEL_AFTER_TIMER}'`;

/**
 * The FROM and WHERE clauses that select the timers `t` holding the pre-start events of the instance in `row`.
 * `BETWEEN` forces PostgreSQL to use the primary key, even in a plan that was made for an empty table.
 */
export const preStartTimersOf = (row: string): string => `
  FROM sagascope.timer t
  WHERE t.machine_id = ${row}.machine_id AND t.subject BETWEEN ${row}.subject AND ${row}.subject AND t.pre_start_event IS NOT NULL`;

/** Whether the timer `t` only expires a kept or pre-start event. */
export const IS_KEPT_TIMER: string = `(t.event = '${KEPT_TIMER_EVENT}')`;
