import { laneKey } from "../planner/work/work.ts";
import type { InstanceKey } from "../ports/engine-store.ts";
import type { EffectRecord } from "../ports/records.ts";

interface Waiting {
  readonly effect: EffectRecord;
  readonly bytes: number;
}

/** The calls that wait for a slot in a worker's memory, in order, and their size. */
export interface WaitingCalls {
  push(effect: EffectRecord, bytes: number): void;
  /** Take the first call that fits, and that follows no other call of its instance. */
  shift(fits: (effect: EffectRecord, bytes: number) => boolean): Waiting | undefined;
  remove(isMeant: (effect: EffectRecord) => boolean): readonly EffectRecord[];
  hasCallOf(instance: InstanceKey): boolean;
  effects(): readonly EffectRecord[];
  count(): number;
  bytes(): number;
}

export function createWaitingCalls(): WaitingCalls {
  const waiting: Waiting[] = [];
  let total = 0;
  return {
    push(effect, bytes) {
      waiting.push({ effect, bytes });
      total += bytes;
    },
    shift(fits) {
      const blocked = new Set<string>();
      const at = waiting.findIndex(({ effect, bytes }) => {
        if (!blocked.has(laneKey(effect)) && fits(effect, bytes)) return true;
        blocked.add(laneKey(effect));
        return false;
      });
      const [first] = at < 0 ? [] : waiting.splice(at, 1);
      total -= first?.bytes ?? 0;
      return first;
    },
    remove(isMeant) {
      const removed: EffectRecord[] = [];
      for (const one of waiting.splice(0)) {
        if (isMeant(one.effect)) {
          removed.push(one.effect);
          total -= one.bytes;
        } else waiting.push(one);
      }
      return removed;
    },
    hasCallOf: ({ machineId, subject }) =>
      waiting.some(({ effect }) => effect.subject === subject && effect.machineId === machineId),
    effects: () => waiting.map(({ effect }) => effect),
    count: () => waiting.length,
    bytes: () => total,
  };
}
