import { WITHDRAWN_QUEUE } from "../../../ports/call-limits.ts";
import { HINT_GAP_MS, type PendingSettlement } from "../../../ports/pending-calls.ts";
import type { MemoryDatabase } from "../memory-database.ts";
import type { EffectRow } from "../rows.ts";
import { putEffect } from "./put-effect.ts";

/** Park a pending call until its next lookup, provided that its lease token matches. */
export function parkPendingCall(db: MemoryDatabase, parked: PendingSettlement): boolean {
  const row = db.effects.get(parked.effectId);
  if (row?.status !== "pending" || String(row.token) !== parked.token) return false;
  const sinceMs = row.accepted?.sinceMs ?? db.nowMs();
  const dueAtMs = row.isWoken ? afterGapMs(db, row) : db.nowMs() + parked.delayMs;
  putEffect(db, {
    ...row,
    ...(parked.data !== undefined && { progress: JSON.stringify(parked.data) }),
    accepted: { sinceMs, untilMs: sinceMs + parked.limitMs, lastLookup: parked.lastLookup ?? null },
    notes: row.accepted ? row.notes : [...(row.notes ?? []), parked.acceptance],
    dueAtMs: !parked.isStopping && row.queue === WITHDRAWN_QUEUE ? db.nowMs() : dueAtMs,
    token: row.token + 1,
    attempts: Math.max(0, row.attempts - 1),
    deaths: 0,
    leasedBy: undefined,
    leasedUntilMs: undefined,
    alone: false,
  });
  return true;
}

/** Note a hint on a call, and bring its lookup forward if it is parked. */
export function hintCall(db: MemoryDatabase, row: EffectRow): void {
  const isParked = row.accepted !== undefined && row.leasedBy === undefined;
  const dueAtMs = isParked ? Math.min(row.dueAtMs, afterGapMs(db, row)) : row.dueAtMs;
  putEffect(db, { ...row, wokenAtMs: db.nowMs(), isWoken: true, dueAtMs });
}

function afterGapMs(db: MemoryDatabase, { claimedAtMs = 0 }: EffectRow): number {
  return Math.max(db.nowMs(), claimedAtMs + HINT_GAP_MS);
}
