import type { Settlement, StepCommit } from "../../../ports/step-commit.ts";
import { PAUSED_DUE_AT_MS } from "../effects/put-effect.ts";
import type { MemoryDatabase } from "../memory-database.ts";
import type { MemoryWorker } from "../memory-worker.ts";
import { shardOf } from "../shard-of.ts";
import { keyOf } from "../table.ts";

/** Delete a timer that has fired. Its revision must match, so that a later timer with the same ref is not deleted. */
export function endFiredTimer(
  db: MemoryDatabase,
  { machineId, subject }: StepCommit,
  fired: Extract<Settlement, { readonly kind: "timer-fired" }>,
): boolean {
  const key = keyOf(machineId, subject, fired.ref);
  const timer = db.timers.get(key);
  if (timer?.callRef !== undefined && timer.dueAtMs > db.nowMs()) return false; // paused or restarted since it was read
  return timer?.revision === fired.revision && db.timers.remove(key);
}

/** Cancel the timers of exited states, then set those of entered states. */
export function writeTimers(
  db: MemoryDatabase,
  { project }: MemoryWorker,
  { machineId, subject, timers, cancelledTimers }: StepCommit,
): void {
  for (const ref of cancelledTimers) db.timers.remove(keyOf(machineId, subject, ref));
  for (const { delayMs, ...timer } of timers) {
    const isPaused =
      timer.callRef !== undefined &&
      db.openEffects
        .rows()
        .some(
          (call) =>
            call.machineId === machineId &&
            call.subject === subject &&
            call.ref === timer.callRef &&
            call.queue !== undefined &&
            call.leasedBy === undefined,
        );
    db.timers.put(keyOf(machineId, subject, timer.ref), {
      ...timer,
      machineId,
      subject,
      project,
      shard: shardOf(subject),
      timeoutMs: delayMs,
      dueAtMs: isPaused ? PAUSED_DUE_AT_MS : db.nowMs() + delayMs,
      deliveries: 0,
      attempts: 0,
      takenBy: undefined,
      lastDeliveryId: db.last("delivery"),
    });
  }
}
