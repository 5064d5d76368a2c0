import { readJson } from "../../../kernel/read-json.ts";
import type { PendingState } from "../../../ports/pending-calls.ts";
import type { EffectRecord } from "../../../ports/records.ts";
import type { EffectCall } from "../../../ports/step-commit.ts";
import type { MemoryDatabase } from "../memory-database.ts";
import type { EffectRow } from "../rows.ts";
import { keyOf } from "../table.ts";

/** Convert a row to the engine's record. The call data is a copy. */
export function toEffectRecord(db: MemoryDatabase, row: EffectRow): EffectRecord {
  const instance = db.instances.get(keyOf(row.machineId, row.subject));
  const pending = pendingStateOf(db, row);
  return {
    id: String(row.id),
    token: String(row.token),
    machineId: row.machineId,
    subject: row.subject,
    ...(instance === undefined ? {} : { chartId: instance.chartId }),
    revision: row.revision,
    ref: row.ref,
    kind: row.kind,
    src: row.src,
    call: {
      ...(readJson(row.call) as EffectCall),
      ...(row.progress === undefined ? {} : { progress: readJson(row.progress) }),
    },
    idempotencyKey: row.idempotencyKey,
    causeEventId: row.causeEventId,
    causeDepth: row.causeDepth,
    attempts: row.attempts,
    deaths: row.deaths,
    errors: row.errors,
    ...(row.startedAtMs === undefined ? {} : { startedAtMs: row.startedAtMs }),
    ...(row.commandId === undefined ? {} : { commandId: row.commandId }),
    ...(row.replay === undefined ? {} : { replay: row.replay }),
    ...(row.queue === undefined ? {} : { queue: row.queue }),
    ...(pending && { pending }),
  };
}

/** Undefined unless the call is pending. */
export function pendingStateOf(
  db: MemoryDatabase,
  { status, accepted, wokenAtMs = 0 }: EffectRow,
): PendingState | undefined {
  if (status !== "pending" || accepted === undefined) return undefined;
  const quietMs = db.nowMs() - Math.max(accepted.sinceMs, wokenAtMs);
  return { ...accepted, ageMs: db.nowMs() - accepted.sinceMs, quietMs };
}
