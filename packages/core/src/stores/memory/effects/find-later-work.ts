import { LATER_CALLS_MAX, type LaterWork } from "../../../ports/later-work.ts";
import type { MemoryDatabase } from "../memory-database.ts";

/** See `EffectStore.findLaterWork`. */
export function findLaterWork(
  db: MemoryDatabase,
  effectId: string,
  withinMs: number,
): LaterWork | undefined {
  const own = db.effects.get(effectId);
  if (own === undefined) return undefined;
  const isOfInstance = (row: { readonly machineId: string; readonly subject: string }): boolean =>
    row.machineId === own.machineId && row.subject === own.subject;
  const calls = db.effects
    .rows()
    .filter((row) => isOfInstance(row) && row.revision > own.revision)
    .slice(0, LATER_CALLS_MAX)
    .map(({ ref, src, status, causeEventId, call }) => ({
      ref,
      src,
      status,
      causeEventId,
      call: src === own.src ? JSON.parse(call) : null,
    }));
  const untilMs = db.nowMs() + withinMs;
  const hasTimer = db.timers.rows().some((row) => isOfInstance(row) && row.dueAtMs <= untilMs);
  return { status: own.status, errors: own.errors, deaths: own.deaths, calls, hasTimer };
}
