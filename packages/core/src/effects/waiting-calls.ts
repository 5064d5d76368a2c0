import type { InstanceKey } from "../ports/engine-store.ts";
import type { EffectRecord } from "../ports/records.ts";

interface Waiting {
  readonly effect: EffectRecord;
  readonly bytes: number;
}

/** The calls that wait for a slot in a worker's memory, in order for each machine, and their size. */
export interface WaitingCalls {
  push(effect: EffectRecord, bytes: number): void;
  /** Take the machine's first call that fits, and that follows no other call of its instance. */
  shift(
    machineId: string,
    fits: (effect: EffectRecord, bytes: number) => boolean,
  ): Waiting | undefined;
  remove(isMeant: (effect: EffectRecord) => boolean): readonly EffectRecord[];
  hasCallOf(instance: InstanceKey): boolean;
  machineIds(): readonly string[];
  effects(): readonly EffectRecord[];
  count(): number;
  bytes(): number;
}

export function createWaitingCalls(): WaitingCalls {
  const byMachine = new Map<string, Waiting[]>();
  let count = 0;
  let total = 0;
  const callsOf = (machineId: string): Waiting[] => byMachine.get(machineId) ?? [];
  const push: WaitingCalls["push"] = (effect, bytes) => {
    const own = callsOf(effect.machineId);
    own.push({ effect, bytes });
    byMachine.set(effect.machineId, own);
    count += 1;
    total += bytes;
  };
  return {
    push,
    shift(machineId, fits) {
      const own = callsOf(machineId);
      const blocked = new Set<string>();
      const at = own.findIndex(({ effect, bytes }) => {
        if (!blocked.has(effect.subject) && fits(effect, bytes)) return true;
        blocked.add(effect.subject);
        return false;
      });
      const [first] = at < 0 ? [] : own.splice(at, 1);
      if (first === undefined) return undefined;
      if (own.length === 0) byMachine.delete(machineId);
      count -= 1;
      total -= first.bytes;
      return first;
    },
    remove(isMeant) {
      const all = [...byMachine.values()].flat();
      const removed: EffectRecord[] = [];
      byMachine.clear();
      count = 0;
      total = 0;
      for (const { effect, bytes } of all) {
        if (isMeant(effect)) removed.push(effect);
        else push(effect, bytes);
      }
      return removed;
    },
    hasCallOf: ({ machineId, subject }) =>
      callsOf(machineId).some(({ effect }) => effect.subject === subject),
    machineIds: () => [...byMachine.keys()],
    effects: () => [...byMachine.values()].flat().map(({ effect }) => effect),
    count: () => count,
    bytes: () => total,
  };
}
