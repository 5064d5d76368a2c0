import { CommitConflictError } from "../../../ports/errors.ts";
import type { StepCommit } from "../../../ports/step-commit.ts";
import type { MemoryDatabase } from "../memory-database.ts";
import type { ReceiptRow } from "../rows.ts";
import { keyOf } from "../table.ts";

/**
 * Record that an envelope was handled. An expired receipt is replaced.
 *
 * @throws {CommitConflictError} if an unexpired receipt has the same key
 */
export function writeReceipt(
  db: MemoryDatabase,
  { receipt, machineId, subject }: StepCommit,
): void {
  if (receipt === undefined) return;
  const { scope, key, fingerprint, result, ttlMs } = receipt;
  const nowMs = db.nowMs();
  const before = db.receipts.get(keyOf(scope, key));
  if (before !== undefined && !hasExpired(db, before)) {
    throw new CommitConflictError("receipt", 1, 0);
  }
  db.receipts.put(keyOf(scope, key), {
    scope,
    key,
    fingerprint,
    result: JSON.stringify(result),
    recordedAtMs: nowMs,
    expiresAtMs: ttlMs === null ? Number.POSITIVE_INFINITY : nowMs + ttlMs,
    instanceKey: receipt.lastsWithInstance ? keyOf(machineId, subject) : undefined,
  });
}

export function hasExpired(db: MemoryDatabase, { expiresAtMs, instanceKey }: ReceiptRow): boolean {
  if (expiresAtMs > db.nowMs()) return false;
  const instance = instanceKey === undefined ? undefined : db.instances.get(instanceKey);
  return instance?.status !== "active" && instance?.phase !== "failed";
}
