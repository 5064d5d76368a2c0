import { RANK, rankOf } from "../kernel/priority.ts";
import { inServingOrder } from "../kernel/priority-order.ts";
import type { InstanceKey } from "../ports/engine-store.ts";
import type { EffectRecord } from "../ports/records.ts";

interface Waiting {
  readonly effect: EffectRecord;
  readonly bytes: number;
}

/** The calls that wait for a slot in a worker's memory, in order for each machine, and their size. */
export interface WaitingCalls {
  push(effect: EffectRecord, bytes: number): void;
  /** Take the machine's first call that fits and is not behind another call of its instance; see `inServingOrder`. */
  shift(
    machineId: string,
    fits: (effect: EffectRecord, bytes: number) => boolean,
    isOldestTurn: boolean,
  ): Waiting | undefined;
  remove(isMeant: (effect: EffectRecord) => boolean): readonly EffectRecord[];
  /** The highest rank among the machine's calls. */
  rankOf(machineId: string): number;
  hasPriorities(): boolean;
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
  let prioritizedCount = 0;
  const callsOf = (machineId: string): Waiting[] => byMachine.get(machineId) ?? [];
  const push: WaitingCalls["push"] = (effect, bytes) => {
    const own = callsOf(effect.machineId);
    own.push({ effect, bytes });
    byMachine.set(effect.machineId, own);
    count += 1;
    total += bytes;
    if (effect.call.priority) prioritizedCount += 1;
  };
  return {
    push,
    shift(machineId, fits, isOldestTurn) {
      const own = callsOf(machineId);
      const blocked = new Set<string>();
      // The calls of an instance have the same rank, and so keep their order.
      const inOrder =
        prioritizedCount === 0 ? own : inServingOrder(own, Number(isOldestTurn), rankOfCall);
      const first = inOrder.find(({ effect, bytes }) => {
        if (!blocked.has(effect.subject) && fits(effect, bytes)) return true;
        blocked.add(effect.subject);
        return false;
      });
      if (first === undefined) return undefined;
      own.splice(own.indexOf(first), 1);
      if (first.effect.call.priority) prioritizedCount -= 1;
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
      prioritizedCount = 0;
      for (const { effect, bytes } of all) {
        if (isMeant(effect)) removed.push(effect);
        else push(effect, bytes);
      }
      return removed;
    },
    rankOf: (machineId) =>
      prioritizedCount === 0
        ? RANK.normal
        : callsOf(machineId).reduce<number>(
            (rank, one) => Math.max(rank, rankOfCall(one)),
            RANK.low,
          ),
    hasPriorities: () => prioritizedCount > 0,
    hasCallOf: ({ machineId, subject }) =>
      callsOf(machineId).some(({ effect }) => effect.subject === subject),
    machineIds: () => [...byMachine.keys()],
    effects: () => [...byMachine.values()].flat().map(({ effect }) => effect),
    count: () => count,
    bytes: () => total,
  };
}

function rankOfCall({ effect }: Waiting): number {
  return rankOf(effect.call.priority);
}
