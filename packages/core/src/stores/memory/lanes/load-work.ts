import {
  RECENT_RECEIPTS_MAX,
  type RecentReceipt,
  readReceiptResult,
  type StoredReceipt,
} from "../../../inbox/receipt.ts";
import type { JsonValue } from "../../../kernel/json.ts";
import { readJson } from "../../../kernel/read-json.ts";
import type { InstanceKey, LoadedWork, ReceiptKey } from "../../../ports/engine-store.ts";
import type { PreStartEvent } from "../../../ports/kept-events.ts";
import type { InstanceRecord } from "../../../ports/records.ts";
import { hasExpired } from "../commit/write-receipt.ts";
import type { MemoryDatabase } from "../memory-database.ts";
import type { InstanceRow, ReceiptRow } from "../rows.ts";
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
      return [keyOf(scope, key), row && !hasExpired(db, row) ? toStoredReceipt(row) : undefined];
    }),
  );
  const preStart = new Map(
    instances
      .filter(({ machineId, subject }) => !byInstance.get(keyOf(machineId, subject)))
      .map((key) => [keyOf(key.machineId, key.subject), findPreStartEvents(db, key)]),
  );
  return {
    instance({ machineId, subject }) {
      const row = byInstance.get(keyOf(machineId, subject));
      return row === undefined ? undefined : toInstanceRecord(row);
    },
    receipt: ({ scope, key }) => byReceipt.get(keyOf(scope, key)),
    preStartEvents: ({ machineId, subject }) => preStart.get(keyOf(machineId, subject)) ?? [],
    keyTag: () => undefined,
    isLeftOut: () => false,
  };
}

/** The events that wait for an instance's start, oldest first. */
export function findPreStartEvents(db: MemoryDatabase, key: InstanceKey): readonly PreStartEvent[] {
  return db.timers
    .rows()
    .filter(({ machineId, subject }) => machineId === key.machineId && subject === key.subject)
    .flatMap(({ preStartEvent }) => (preStartEvent ? readJson(JSON.stringify(preStartEvent)) : []));
}

/** See `LaneStore.findRecentReceipts`. */
export function findRecentReceipts(
  db: MemoryDatabase,
  scope: string,
  event: string,
): readonly RecentReceipt[] {
  return db.receipts
    .rows()
    .filter((row) => row.scope === scope && !hasExpired(db, row))
    .map((row) => ({ ...toStoredReceipt(row), ageMs: db.nowMs() - row.recordedAtMs }))
    .filter(({ result }) => result.event === event)
    .reverse()
    .sort((one, other) => one.ageMs - other.ageMs)
    .slice(0, RECENT_RECEIPTS_MAX);
}

function toStoredReceipt({ fingerprint, result }: ReceiptRow): StoredReceipt {
  return { fingerprint, result: readReceiptResult(result) };
}

/** Convert a row to the engine's record. The snapshot is a copy. */
export function toInstanceRecord(row: InstanceRow): InstanceRecord {
  const { machineId, subject, chartId, revision, status, phase, states, correlationId } = row;
  const snapshot = readJson(row.snapshot) as JsonValue;
  return { machineId, subject, chartId, revision, status, phase, states, snapshot, correlationId };
}
