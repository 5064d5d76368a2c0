import { defaultEventName, isCancelOrUndo } from "../../../envelope/event-names.ts";
import type { HeldTimers } from "../../../ports/intake-store.ts";
import { KEPT_TIMER_EVENT } from "../../../ports/kept-events.ts";
import type { MemoryDatabase } from "../memory-database.ts";
import type { TimerRow } from "../rows.ts";
import { keyOf } from "../table.ts";

/** Whether a timer waits for an intake. */
export function isHeld(db: MemoryDatabase, timer: TimerRow, held: readonly HeldTimers[]): boolean {
  return held.some(({ machineId, afterMs, exceptStates }) => {
    if (machineId !== timer.machineId || timer.dueAtMs <= afterMs) return false;
    const states = db.instances.get(keyOf(machineId, timer.subject))?.states;
    return !states || [timer.state, ...states].some((state) => !exceptStates.includes(state));
  });
}

/** See `IntakeStore.passHeldTimers`. */
export function passHeldTimers(db: MemoryDatabase, held: readonly HeldTimers[]): boolean {
  const due = db.timers.rows().filter(({ dueAtMs }) => dueAtMs <= db.nowMs());
  for (const row of db.deliveries.rows()) {
    const { kind, sink, subject, topic, type, storedAtMs } = row;
    const ahead = due.filter(
      (one) => one.machineId === sink && one.subject === subject && one.dueAtMs <= storedAtMs,
    );
    const times = ahead.filter((timer) => isHeld(db, timer, held)).map(({ dueAtMs }) => dueAtMs);
    const event = db.subscriptions.get(keyOf(topic, type, sink))?.event ?? defaultEventName(type);
    const passes = isCancelOrUndo(event) || ahead.every((one) => one.event === KEPT_TIMER_EVENT);
    if (kind === "queue" && passes && times.length > 0)
      db.deliveries.put(keyOf(row.id), { ...row, storedAtMs: Math.min(...times) - 1 });
  }
  return due.some((timer) => isHeld(db, timer, held));
}
