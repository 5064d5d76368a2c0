import { estimateBytes } from "../kernel/estimate-bytes.ts";
import type { EffectRecord } from "../ports/records.ts";

interface Waiting {
  readonly effect: EffectRecord;
  readonly bytes: number;
}

/** The calls that wait for a slot in a worker's memory, in order, and their size. */
export interface WaitingCalls {
  push(effect: EffectRecord): void;
  shift(): Waiting | undefined;
  remove(isMeant: (effect: EffectRecord) => boolean): readonly EffectRecord[];
  effects(): readonly EffectRecord[];
  count(): number;
  bytes(): number;
}

export function createWaitingCalls(): WaitingCalls {
  const waiting: Waiting[] = [];
  let total = 0;
  return {
    push(effect) {
      const bytes = estimateBytes(effect.call);
      waiting.push({ effect, bytes });
      total += bytes;
    },
    shift() {
      const first = waiting.shift();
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
    effects: () => waiting.map(({ effect }) => effect),
    count: () => waiting.length,
    bytes: () => total,
  };
}
