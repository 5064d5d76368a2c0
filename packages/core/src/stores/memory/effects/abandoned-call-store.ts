import {
  ABANDONED_CLAIMED_MAX,
  ABANDONED_ENDINGS,
  ABANDONED_RECHECK_MS,
  type AbandonedCall,
} from "../../../ports/abandoned-call.ts";
import type { EffectStore } from "../../../ports/engine-store.ts";
import type { MemoryDatabase } from "../memory-database.ts";
import type { MemoryWorker } from "../memory-worker.ts";
import { toEffectRecord } from "./to-effect-record.ts";

/** The part of `EffectStore` for abandoned calls. */
export function memoryAbandonedCalls(
  db: MemoryDatabase,
  { project, workerId }: MemoryWorker,
): Pick<EffectStore, "noteAbandoned" | "claimAbandoned" | "endAbandoned"> {
  const claim = (heldIds: readonly string[]): AbandonedCall[] => {
    const nowMs = db.nowMs();
    const claimed: AbandonedCall[] = [];
    for (const [id, row] of [...db.abandonedCalls.entries()]) {
      const call = db.effects.get(id);
      if (call === undefined) db.abandonedCalls.remove(id);
      if (call?.project !== project || claimed.length === ABANDONED_CLAIMED_MAX) continue;
      const isOwn = row.ending === "running" && call.leasedBy === workerId;
      if (isOwn ? heldIds.includes(id) : row.dueAtMs > nowMs) continue;
      const ending = isOwn ? "stopped" : row.ending;
      db.abandonedCalls.put(id, { ...row, ending, dueAtMs: nowMs + ABANDONED_RECHECK_MS });
      const lateError = typeof call.late?.error === "string" ? call.late.error : undefined;
      const effect = toEffectRecord(db, call);
      claimed.push({ effect, ending, ageMs: nowMs - row.sinceMs, lateError });
    }
    return claimed;
  };
  return {
    noteAbandoned: async (id, ending) =>
      db.transaction(() => {
        const known = db.abandonedCalls.get(id)?.ending ?? "running";
        if (ABANDONED_ENDINGS.indexOf(ending) < ABANDONED_ENDINGS.indexOf(known)) return;
        db.abandonedCalls.put(id, { ending, sinceMs: db.nowMs(), dueAtMs: db.nowMs() });
      }),
    claimAbandoned: async (heldIds) => db.transaction(() => claim(heldIds)),
    endAbandoned: async (id, ending) =>
      db.transaction(() => {
        if (db.abandonedCalls.get(id)?.ending === ending) db.abandonedCalls.remove(id);
      }),
  };
}
