import { putEffect } from "../effects/put-effect.ts";
import type { MemoryDatabase } from "../memory-database.ts";
import type { MemoryWorker } from "../memory-worker.ts";
import type { ClaimRow } from "../rows.ts";
import { keyOf } from "../table.ts";
import { withInterruption, workerDied } from "../worker-died.ts";

/**
 * Release everything held by workers that have sent no heartbeat for a full lease, and count the crash against the work
 * that they held.
 */
export function freeGoneWorkers(db: MemoryDatabase, worker: MemoryWorker): void {
  const gone = db.workers
    .rows()
    .filter(
      (row) =>
        row.project === worker.project &&
        row.id !== worker.workerId &&
        !row.stopped &&
        row.heartbeatAtMs < db.nowMs() - worker.leaseMs,
    );
  for (const row of gone) {
    db.workers.put(row.id, { ...row, stopped: true });
    freeShardsOf(db, worker.project, row.id);
    countDeliveries(db, db.claims.get(row.id));
    db.claims.remove(row.id);
    freeEffectsOf(db, row.id);
  }
}

/** Release a worker's shards, so that other workers can take them. */
export function freeShardsOf(db: MemoryDatabase, project: string, workerId: string): void {
  for (const row of db.shards.rows()) {
    if (row.project !== project || row.owner !== workerId) continue;
    db.shards.put(keyOf(project, row.shard), { ...row, owner: undefined, leasedUntilMs: 0 });
  }
}

/**
 * Increment the `deliveries` counter of each delivery that a dead worker had claimed. If the worker was processing one
 * delivery in isolation, that delivery caused the crash and also uses up an attempt.
 */
function countDeliveries(db: MemoryDatabase, claim: ClaimRow | undefined): void {
  for (const id of claim?.deliveryIds ?? []) {
    const row = db.deliveries.get(id);
    if (row === undefined) continue;
    const counted = { ...row, deliveries: row.deliveries + 1 };
    const died = workerDied(db, "delivery", row.attempts + 1);
    db.deliveries.put(
      id,
      claim?.alone
        ? { ...counted, attempts: row.attempts + 1, errors: [...row.errors, died] }
        : counted,
    );
  }
}

/**
 * Release the calls that a dead worker held. If the worker was running one call in isolation, that call caused the
 * crash. The other calls are not suspected then, but they may have ended with a result that was not committed.
 */
function freeEffectsOf(db: MemoryDatabase, workerId: string): void {
  const held = db.openEffects
    .rows()
    .filter(({ leasedBy, status }) => leasedBy === workerId && status === "pending");
  const isOneAlone = held.some(({ alone }) => alone);
  for (const row of held) {
    const isSuspected = row.alone || !isOneAlone;
    putEffect(db, {
      ...row,
      ...(row.alone
        ? { errors: [...row.errors, workerDied(db, "call", row.attempts)] }
        : { attempts: Math.max(0, row.attempts - 1) }),
      ...(isSuspected ? { deaths: row.deaths + 1 } : { errors: withInterruption(db, row) }),
      alone: false,
      token: row.token + 1,
      leasedBy: undefined,
      leasedUntilMs: undefined,
    });
  }
}
