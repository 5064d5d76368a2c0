import { findKeyMismatch, type KeyMismatch } from "../../../kernel/seal/key-mismatch.ts";
import { fingerprintsOf, type SealKeyRing } from "../../../kernel/seal/seal-key-ring.ts";
import type { MemoryDatabase } from "../memory-database.ts";
import type { MemoryWorker } from "../memory-worker.ts";

/** See `EngineStores.checkSealKeys`. */
export function checkSealKeys(
  db: MemoryDatabase,
  { project, workerId, leaseMs }: MemoryWorker,
  ring: SealKeyRing,
): KeyMismatch | undefined {
  const samples = db.letters
    .rows()
    .filter((row) => row.project === project)
    .sort((first, second) => first.capturedAtMs - second.capturedAtMs)
    .flatMap(({ id, sealKeyId: keyId = "", sealed, resolvedAtMs }) =>
      sealed === undefined ? [] : { id, keyId, sealed, resolvedAtMs },
    );
  const mismatch = findKeyMismatch(ring, {
    oldest: samples[0],
    oldestOpen: samples.find(({ resolvedAtMs }) => resolvedAtMs === undefined),
    newest: samples.at(-1),
    workers: db.workers
      .rows()
      .filter((row) => row.project === project && row.id !== workerId)
      .filter((row) => !row.stopped && row.heartbeatAtMs > db.nowMs() - leaseMs)
      .map(({ sealKeys = [] }) => sealKeys)
      .filter((keys) => keys.length > 0),
  });
  const own = db.workers.get(workerId);
  if (own !== undefined && !mismatch?.isWrongKey)
    db.transaction(() => db.workers.put(workerId, { ...own, sealKeys: fingerprintsOf(ring) }));
  return mismatch;
}
