import { divideSlots, longestWindowMs, type PermitReport } from "../../../ports/call-limits.ts";
import type { CallRate } from "../../../projects/project.ts";
import type { ServiceLimit } from "../../../projects/service-limits.ts";
import type { MemoryDatabase } from "../memory-database.ts";
import type { MemoryWorker } from "../memory-worker.ts";
import type { EffectRow, PermitRow } from "../rows.ts";
import { keyOf } from "../table.ts";

/**
 * Grant permits to as many of a service's calls as its limits allow. Keys are served round-robin.
 *
 * @param due - the service's claimable calls, oldest first
 * @param after - the queue after which the turns continue; if given, the limit's own position is not used or changed
 */
export function admitCalls(
  db: MemoryDatabase,
  worker: MemoryWorker,
  service: ServiceLimit,
  due: readonly EffectRow[],
  limit: number,
  onNext: (delayMs: number) => void,
  after?: string,
): readonly { readonly row: EffectRow; readonly permitId: string }[] {
  const { machineId, src, concurrency, rate, perKey } = service;
  const nowMs = db.nowMs();
  const windowsMs = [rate?.perMs ?? [], perKey?.rate?.perMs ?? []].flat();
  const permits = expirePermits(db, service);
  const expiries = permits.flatMap(({ sentAtMs }) => windowsMs.map((ms) => sentAtMs + ms - nowMs));
  const nextMs = expiries.reduce((least, ms) => (ms > 0 ? Math.min(least, ms) : least), Infinity);
  if (nextMs < Infinity) onNext(nextMs);

  const allowedBy = (used: readonly PermitRow[], atOnce = Infinity, perWindow?: CallRate) =>
    Math.min(
      atOnce - used.filter(({ heldUntilMs }) => heldUntilMs > nowMs).length,
      perWindow === undefined
        ? Infinity
        : perWindow.limit -
            used.filter(({ sentAtMs }) => sentAtMs > nowMs - perWindow.perMs).length,
    );
  const atOnce = concurrency - countLeasedWithoutPermit(db, service, permits);
  const room = Math.min(limit, allowedBy(permits, atOnce, rate));
  if (room <= 0) return [];

  const last = after ?? db.lastQueues.get(keyOf(machineId, src)) ?? "";
  const queues = [...new Set(due.map(({ queue = "" }) => queue))].sort();
  const ready = [
    ...queues.filter((queue) => queue > last),
    ...queues.filter((queue) => queue <= last),
  ]
    .map((queue) => {
      const used = permits.filter((permit) => permit.queue === queue);
      return { queue, allowed: Math.min(room, allowedBy(used, perKey?.concurrency, perKey?.rate)) };
    })
    .filter(({ allowed }) => allowed > 0)
    .slice(0, room);
  const { shares, hasMore } = divideSlots(ready, room);
  if (hasMore) onNext(0);
  return shares.flatMap(({ queue, allowed }) => {
    if (after === undefined) db.lastQueues.put(keyOf(machineId, src), queue);
    const rows = due.filter((row) => row.queue === queue).slice(0, allowed);
    return rows.map((row) => {
      const [id, untilMs] = [db.next("permit"), nowMs + worker.effectLeaseMs];
      db.permits.put(keyOf(id), {
        id,
        machineId,
        src,
        queue,
        effectId: row.id,
        workerId: worker.workerId,
        heldUntilMs: untilMs,
        sentAtMs: untilMs,
        windowsMs,
      });
      return { row, permitId: String(id) };
    });
  });
}

/** Renew or release a permit. */
export function reportPermit(
  db: MemoryDatabase,
  worker: MemoryWorker,
  { id, state, isUnused }: PermitReport,
): void {
  const permit = db.permits.get(id);
  if (permit === undefined) return;
  const untilMs = db.nowMs() + worker.effectLeaseMs;
  db.permits.put(id, {
    ...permit,
    heldUntilMs: state === "ended" ? 0 : untilMs,
    sentAtMs:
      state === "held" ? untilMs : Math.min(permit.sentAtMs, isUnused ? -Infinity : db.nowMs()),
  });
}

/** Find the permit that was granted for a call, for use when the response to the claim was lost. */
export function findPermitId(db: MemoryDatabase, { id, leasedBy }: EffectRow): string | undefined {
  const permit = db.permits
    .rows()
    .findLast(
      (one) => one.effectId === id && one.workerId === leasedBy && one.heldUntilMs > db.nowMs(),
    );
  return permit && String(permit.id);
}

/**
 * Delete a service's expired permits.
 *
 * @returns the permits that still count against its limits
 */
function expirePermits(db: MemoryDatabase, service: ServiceLimit): readonly PermitRow[] {
  const nowMs = db.nowMs();
  return db.permits.rows().filter(({ id, machineId, src, heldUntilMs, sentAtMs }) => {
    if (machineId !== service.machineId || src !== service.src) return false;
    const counts = heldUntilMs > nowMs || sentAtMs + longestWindowMs(service) > nowMs;
    if (!counts) db.permits.remove(keyOf(id));
    return counts;
  });
}

/**
 * Count a service's leased calls that hold no permit: running callbacks, and calls whose result is not committed yet.
 */
function countLeasedWithoutPermit(
  db: MemoryDatabase,
  { machineId, src }: ServiceLimit,
  permits: readonly PermitRow[],
): number {
  const nowMs = db.nowMs();
  const held = new Set(permits.filter((one) => one.heldUntilMs > nowMs).map((one) => one.effectId));
  return db.openEffects
    .rows()
    .filter(
      (row) =>
        row.machineId === machineId &&
        row.src === src &&
        (row.leasedUntilMs ?? 0) > nowMs &&
        !held.has(row.id),
    ).length;
}
