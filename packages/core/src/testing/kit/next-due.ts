import { nextGateStepAtMs } from "../../kernel/next-gate.ts";
import { PAUSED_DUE_AT_MS } from "../../stores/memory/effects/put-effect.ts";
import type { MemoryDatabase } from "../../stores/memory/memory-database.ts";
import type { MemoryWorker } from "../../stores/memory/memory-worker.ts";
import type { ManualClock } from "./manual-clock.ts";

/**
 * The next time at which any work becomes due for a worker; undefined if nothing is pending. Other workers may have
 * died, so this includes the expiry of their leases and heartbeats.
 */
export function nextDueMs(
  db: MemoryDatabase,
  clock: ManualClock,
  { workerId, leaseMs }: Pick<MemoryWorker, "workerId" | "leaseMs">,
  inLanesMs: number | undefined,
): number | undefined {
  const nowMs = clock.now().getTime();
  const times = [
    inLanesMs,
    clock.nextDueAt()?.getTime(),
    ...db.scheduled.rows().map(({ dueAtMs }) => dueAtMs),
    ...db.schedules.rows().map(({ nextAtMs }) => nextAtMs),
    ...db.deliveries.rows().map(({ dueAtMs }) => dueAtMs),
    ...db.timers.rows().map(({ dueAtMs }) => (dueAtMs === PAUSED_DUE_AT_MS ? undefined : dueAtMs)),
    ...db.permits
      .rows()
      .flatMap((permit) => [
        permit.workerId === workerId ? undefined : permit.heldUntilMs,
        ...permit.windowsMs.map((ms) => permit.sentAtMs + ms),
      ]),
    ...db.openEffects
      .rows()
      .filter(({ status, leasedBy }) => status === "pending" && leasedBy !== workerId)
      .map(({ dueAtMs, leasedUntilMs }) => leasedUntilMs ?? dueAtMs),
    ...db.gates.rows().map(({ state }) => nextGateStepAtMs(state, nowMs)),
    ...db.pauses.rows().map(({ endsAtMs }) => endsAtMs),
    ...db.shards
      .rows()
      .filter(({ owner }) => owner !== undefined && owner !== workerId)
      .map(({ leasedUntilMs }) => leasedUntilMs),
    ...db.workers
      .rows()
      .filter(({ id, stopped }) => id !== workerId && !stopped)
      .map(({ heartbeatAtMs }) => heartbeatAtMs + leaseMs + 1),
  ];
  const later = times.filter((time): time is number => time !== undefined && time > nowMs);
  return later.length === 0 ? undefined : later.reduce((first, second) => Math.min(first, second));
}
