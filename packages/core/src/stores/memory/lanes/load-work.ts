import type { JsonValue } from "../../../kernel/json.ts";
import { readJson } from "../../../kernel/read-json.ts";
import type { InstanceKey, LoadedWork, ReceiptKey } from "../../../ports/engine-store.ts";
import type { InstanceRecord } from "../../../ports/records.ts";
import { hasExpired } from "../commit/write-receipt.ts";
import type { MemoryDatabase } from "../memory-database.ts";
import type { InstanceRow } from "../rows.ts";
import { keyOf } from "../table.ts";

/** A snapshot of the instances and receipts that planning needs. Later writes are not visible in it. */
export function loadWork(
  db: MemoryDatabase,
  instances: readonly InstanceKey[],
  receipts: readonly ReceiptKey[],
): LoadedWork {
  const byInstance = new Map(
    instances.map(({ machineId, subject }) => {
      const key = keyOf(machineId, subject);
      return [key, db.instances.get(key)] as const;
    }),
  );
  const byReceipt = new Map(
    receipts.map(({ scope, key }) => {
      const row = db.receipts.get(keyOf(scope, key));
      return [keyOf(scope, key), row !== undefined && !hasExpired(db, row) ? row : undefined];
    }),
  );
  return {
    instance({ machineId, subject }) {
      const row = byInstance.get(keyOf(machineId, subject));
      return row === undefined ? undefined : toInstanceRecord(row);
    },
    receipt: ({ scope, key }) => byReceipt.get(keyOf(scope, key)),
    keyTag: () => undefined,
    isLeftOut: () => false,
  };
}

/** Convert a row to the engine's record. The snapshot is a copy. */
export function toInstanceRecord(row: InstanceRow): InstanceRecord {
  const { machineId, subject, chartId, revision, status, phase, states, correlationId } = row;
  const snapshot = readJson(row.snapshot) as JsonValue;
  return { machineId, subject, chartId, revision, status, phase, states, snapshot, correlationId };
}
