import { RANK } from "../kernel/priority.ts";
import { OLDEST_EVERY } from "../kernel/priority-order.ts";
import type { ServiceLimit } from "../projects/service-limits.ts";
import type { EffectRecord } from "./records.ts";

/** Whether calls of each priority may be waiting. */
export interface WaitingPriorities {
  readonly hasHigh: boolean;
  readonly hasLow: boolean;
}

/** One round-robin pass over a limit's keys, which admits the oldest calls of each. */
export interface AdmissionPass {
  readonly slots: number;
  /** Set to admit only the calls of one rank, whose keys take turns of their own, after `lastQueue`. */
  readonly only?: { readonly rank: number; readonly lastQueue: string };
}

export interface Admitted {
  readonly calls: readonly EffectRecord[];
  /** The queue that was served last; undefined if none had a call to admit. */
  readonly lastQueue: string | undefined;
}

/** Admit up to `room` of a limit's calls, higher priorities first. Without priorities, this makes a single pass. */
export type PriorityAdmission = (
  service: ServiceLimit,
  waiting: WaitingPriorities,
  room: number,
  admit: (pass: AdmissionPass) => Promise<Admitted>,
) => Promise<readonly EffectRecord[]>;

interface LimitTurns {
  /** The calls that were admitted for their priority since the oldest had their turns. */
  preferredCount: number;
  readonly lastQueues: Map<number, string>;
}

/**
 * Admits one of the oldest calls after every nine admitted by priority. Reserving 10% of `room` would not work, because a key's limit
 * may admit far fewer calls than there is room for.
 */
export function createPriorityAdmission(): PriorityAdmission {
  const byLimit = new Map<string, LimitTurns>();
  return async ({ machineId, src }, { hasHigh, hasLow }, room, admit) => {
    if (!hasHigh && !hasLow) return (await admit({ slots: room })).calls;
    const name = `${machineId}\n${src}`;
    const turns: LimitTurns = byLimit.get(name) ?? { preferredCount: 0, lastQueues: new Map() };
    byLimit.set(name, turns);
    const calls: EffectRecord[] = [];

    const oldestCount = Math.min(room, Math.floor(turns.preferredCount / (OLDEST_EVERY - 1)));
    if (oldestCount > 0) calls.push(...(await admit({ slots: oldestCount })).calls);
    turns.preferredCount -= calls.length * (OLDEST_EVERY - 1);

    for (const rank of [...(hasHigh ? [RANK.high] : []), ...(hasLow ? [RANK.normal] : [])]) {
      while (calls.length < room) {
        const only = { rank, lastQueue: turns.lastQueues.get(rank) ?? "" };
        const admitted = await admit({ slots: room - calls.length, only });
        if (admitted.calls.length === 0) break;
        calls.push(...admitted.calls);
        turns.preferredCount += admitted.calls.length;
        turns.lastQueues.set(rank, admitted.lastQueue ?? "");
      }
    }
    if (calls.length < room) calls.push(...(await admit({ slots: room - calls.length })).calls);
    return calls;
  };
}
