import { groupBy } from "../../../kernel/group-by.ts";
import type { MemoryDatabase } from "../memory-database.ts";
import { lanesOfScheduled } from "../outbox/schedule-events.ts";
import type { DeliveryRow, TimerRow } from "../rows.ts";
import { keyOf } from "../table.ts";

/** The current order of each instance's timers and events. */
export interface TimerOrder {
  /** Whether the timer's instance has a pending event that was stored before the timer was due. */
  waitsForEvent(timer: TimerRow): boolean;
  /**
   * Whether the delivery's instance has a timer that was due when the delivery was stored, and that is not waiting for
   * an event further back in the lane.
   */
  waitsForTimer(delivery: DeliveryRow): boolean;
}

export function readTimerOrder(db: MemoryDatabase): TimerOrder {
  const nowMs = db.nowMs();
  const due = db.timers.rows().filter(({ dueAtMs }) => dueAtMs <= nowMs);
  if (due.length === 0) return { waitsForEvent: () => false, waitsForTimer: () => false };
  const timersOf = byLane(due.map((timer) => ({ ...timer, sink: timer.machineId })));
  const deliveriesOf = byLane(db.deliveries.rows().filter(({ kind }) => kind === "queue"));
  const unpublishedOf = byLane(
    db.scheduled
      .rows()
      .filter(({ dueAtMs }) => dueAtMs <= nowMs)
      .flatMap((row) => lanesOfScheduled(db, row)),
  );
  return {
    waitsForEvent: (timer) =>
      deliveriesOf(timer.machineId, timer.subject).some((row) => precedes(row, timer)) ||
      unpublishedOf(timer.machineId, timer.subject).some((row) => row.storedAtMs < timer.dueAtMs),
    waitsForTimer: ({ kind, sink, subject, id }) =>
      kind === "queue" &&
      timersOf(sink, subject).some(
        (timer) => !deliveriesOf(sink, subject).some((row) => row.id >= id && precedes(row, timer)),
      ),
  };
}

/**
 * Whether an event comes before a timer. A simulated clock does not advance by itself, so the delivery id is also
 * compared, to identify events that were stored before a zero-delay timer was set.
 */
function precedes({ id, storedAtMs }: DeliveryRow, timer: TimerRow): boolean {
  return storedAtMs < timer.dueAtMs || id <= timer.lastDeliveryId;
}

function byLane<Row extends { readonly sink: string; readonly subject: string }>(
  rows: readonly Row[],
): (sink: string, subject: string) => readonly Row[] {
  const lanes = groupBy(rows, (row) => keyOf(row.sink, row.subject));
  return (sink, subject) => lanes.get(keyOf(sink, subject)) ?? [];
}
