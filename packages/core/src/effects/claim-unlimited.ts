import { estimateBytes } from "../kernel/estimate-bytes.ts";
import { LARGE_QUEUE } from "../ports/call-limits.ts";
import { isSameKind } from "../ports/due-calls.ts";
import type { EffectStore } from "../ports/engine-store.ts";
import type { ServiceLimit } from "../projects/service-limits.ts";
import type { ClaimResult } from "./call-backlog.ts";
import type { EffectRunner } from "./effect-runner.ts";

interface ClaimDependencies {
  readonly store: EffectStore;
  readonly effects: EffectRunner;
  readonly limits: readonly ServiceLimit[];
  readonly bytesMax: number;
  readonly noteClaim: (result: ClaimResult) => void;
}

/** Start up to `slots` calls that have no declared limit, from memory or the store. @returns how many were found */
export async function claimUnlimited(
  { store, effects, limits, bytesMax, noteClaim }: ClaimDependencies,
  shards: readonly number[],
  slots: number,
): Promise<number> {
  // One more than there is room for, which shows whether any must wait.
  const due = await store.listDueCalls(shards, Math.max(slots, effects.room()) + 1);
  const { started, toClaim } = effects.startWaiting(slots, due);
  const room = Math.min(slots - started, effects.room());
  if (room === 0) return started;
  const largeRoom = Math.min(room, effects.room(LARGE_QUEUE));
  const claimed = await store.claimEffects(shards, room, limits, bytesMax, largeRoom, toClaim);
  const isFull = estimateBytes(claimed.map(({ call }) => call)) >= bytesMax;
  noteClaim({
    isFull: isFull || claimed.length === room,
    isLargeFull: claimed.filter(({ queue }) => queue === LARGE_QUEUE).length >= largeRoom,
  });
  effects.start(claimed);
  // A claim that finds nothing must not be repeated at once: another transaction may have locked the calls.
  const drained = toClaim.filter(
    (own) =>
      claimed.length === 0 ||
      (!isFull && due.some((all) => isSameKind(all, own) && all.count === own.count)),
  );
  effects.noteDrained(drained);
  return started + claimed.length;
}
