// Keeps a saga step's timeout from running while its call waits for a worker, a slot or memory.

import type { MemoryDatabase } from "../memory-database.ts";
import type { EffectRow, TimerRow } from "../rows.ts";
import { keyOf } from "../table.ts";
import { PAUSED_DUE_AT_MS } from "./put-effect.ts";

/** Pause those of the timers whose calls have yet to start. */
export function pauseTimeouts(db: MemoryDatabase, timers: readonly TimerRow[]): void {
  for (const timer of timers) {
    if (timer.callRef === undefined) continue;
    if (db.openEffects.rows().some((call) => isTimeout(timer, call) && awaitsLaunch(call, timer)))
      move(db, timer, PAUSED_DUE_AT_MS);
  }
}

/** Pause a call's timeout whatever its earlier attempts were. */
export function pauseTimeoutOf(db: MemoryDatabase, call: EffectRow): void {
  for (const timer of timeoutsOf(db, call)) move(db, timer, PAUSED_DUE_AT_MS);
}

/** For a call as it was before its claim. A timeout that spans a service's retries is extended by the retry's wait. */
export function startTimeout(db: MemoryDatabase, call: EffectRow): void {
  for (const timer of timeoutsOf(db, call)) {
    const isPaused = timer.dueAtMs === PAUSED_DUE_AT_MS;
    if (!isPaused && !awaitsLaunch(call, timer)) continue;
    const leftMs = isPaused || call.attempts === 0 ? timer.timeoutMs : timer.dueAtMs - call.dueAtMs;
    move(db, timer, db.nowMs() + leftMs);
  }
}

/** For a call that was leased without its worker's knowledge. */
export function restartTimeout(db: MemoryDatabase, call: EffectRow): void {
  if (call.deaths + call.errors.length > 0) return;
  for (const timer of timeoutsOf(db, call)) move(db, timer, db.nowMs() + timer.timeoutMs);
}

export function timeoutsOf(db: MemoryDatabase, call: EffectRow): readonly TimerRow[] {
  return db.timers.rows().filter((timer) => isTimeout(timer, call));
}

function isTimeout({ machineId, subject, callRef }: TimerRow, call: EffectRow): boolean {
  return subject === call.subject && machineId === call.machineId && callRef === call.ref;
}

/** Whether the call's first attempt, or a retry that was due in time, has yet to start. An interrupted attempt keeps its timeout. */
function awaitsLaunch(call: EffectRow, timer: TimerRow): boolean {
  if (call.status !== "pending" || call.leasedBy || call.deaths > 0 || call.accepted) return false;
  return call.attempts === 0 ? call.errors.length === 0 : call.dueAtMs < timer.dueAtMs;
}

function move(db: MemoryDatabase, timer: TimerRow, dueAtMs: number): void {
  const key = keyOf(timer.machineId, timer.subject, timer.ref);
  db.timers.put(key, { ...timer, dueAtMs, deliveries: 0, takenBy: undefined });
}
