import { type DueCalls, isSameKind, retriedServiceOf } from "../ports/due-calls.ts";
import type { EffectRecord } from "../ports/records.ts";

/** One service's retries may always hold this part of the slots that other services' retries leave, and at least one. */
const RETRY_SHARE = 1 / 4;
/**
 * They may also use idle slots, because waiting uses up `maxElapsedMs`. This part must then stay free, and one slot for each
 * other call in flight: as many again may arrive before a retry ends.
 */
const FREE_SHARE = 1 / 8;

/** The slots that each service's retries hold, and those of all other calls. */
interface Usage {
  readonly retries: Map<string, number>;
  others: number;
  /** Whether there are slots for all calls that are due, so that none needs to wait. */
  readonly fitsAll: boolean;
}

/** The calls that wait in a worker's memory. */
interface InMemory {
  readonly machineIds: Iterable<string>;
  /** Start the machine's next call. @returns whether one could start */
  start(machineId: string): boolean;
}

/**
 * Shares slots among the calls without a declared limit. The machine that started a call least recently goes first. Turns
 * alone would not do, because a call that hangs keeps the slot that it wins, so each service's retries are bounded too.
 */
export interface MachineTurns {
  noteStart(effect: EffectRecord): void;
  noteEnd(effect: EffectRecord, wasAborted: boolean): void;
  /** Record a call that this worker has left in the store. */
  noteDeferred(effect: EffectRecord, isLarge: boolean): void;
  /**
   * Record which calls are due in the store, and divide `slots` among them and the calls in memory, which start at once.
   *
   * @param due - within a machine, the kind that is listed first goes first
   * @returns the calls to claim
   */
  divide(slots: number, due: readonly DueCalls[], inMemory: InMemory): readonly DueCalls[];
  /** Record that the store has no more of these calls. */
  noteDrained(calls: readonly DueCalls[]): void;
  /** Forget the calls in the store, because no claim can start them now. */
  release(): void;
  /** Whether a call in the store could start now. */
  shouldClaim(): boolean;
  /** These machines in the order of their turns, up to the first turn of another machine whose calls are in the store. */
  inTurn(machineIds: Iterable<string>): readonly string[];
  /** Whether a call is a retry that would exceed its service's bound, or overtake its retries in the store. */
  holdsBack(effect: EffectRecord): boolean;
}

export function createMachineTurns(deps: {
  readonly slots: number;
  /** The calls that run, or wait in memory. */
  readonly held: () => readonly EffectRecord[];
  /** How many small or large calls may be claimed. */
  readonly room: (isLarge: boolean) => number;
}): MachineTurns {
  /** When each machine last started a call. */
  const lastStarts = new Map<string, number>();
  /** The services whose latest attempt was aborted, as by its timeout. Their retries are bounded even while all calls fit. */
  const hanging = new Set<string>();
  let startCount = 0;
  let stored: readonly DueCalls[] = [];

  const measure = (due: readonly DueCalls[]): Usage => {
    const held = deps.held();
    const fitsAll = due.reduce((sum, { count }) => sum + count, held.length) <= deps.slots;
    const usage: Usage = { retries: new Map(), others: 0, fitsAll };
    for (const effect of held) use(usage, kindOf(effect, false));
    return usage;
  };

  const note = (starts: Map<string, number>, machineId: string): void => {
    startCount += 1;
    starts.set(machineId, startCount);
  };

  const mayRetry = ({ retries, others, fitsAll }: Usage, calls: DueCalls): boolean => {
    if (calls.retryOf === undefined || (fitsAll && !hanging.has(serviceKey(calls)))) return true;
    const own = retries.get(serviceKey(calls)) ?? 0;
    const all = [...retries.values()].reduce((sum, count) => sum + count, 0);
    const share = Math.max(1, Math.floor((deps.slots - all + own) * RETRY_SHARE));
    const freeAfter = deps.slots - all - others - 1;
    return own < share || freeAfter >= deps.slots * FREE_SHARE + others;
  };

  const claimable = (): readonly DueCalls[] => {
    const fitting = stored.filter(({ isLarge }) => deps.room(isLarge) > 0);
    if (fitting.every(({ retryOf }) => retryOf === undefined)) return fitting;
    const usage = measure(stored);
    return fitting.filter((one) => mayRetry(usage, one));
  };

  return {
    noteStart: (effect) => note(lastStarts, effect.machineId),
    noteEnd({ machineId, src }, wasAborted) {
      if (wasAborted) hanging.add(serviceKey({ machineId, retryOf: src }));
      else if (hanging.size > 0) hanging.delete(serviceKey({ machineId, retryOf: src }));
    },
    noteDeferred(effect, isLarge) {
      const own = kindOf(effect, isLarge);
      if (!stored.some((one) => isSameKind(one, own))) stored = [...stored, own];
    },
    divide(slots, due, inMemory) {
      stored = due;
      const waiting = new Set<DueCalls>();
      for (const machineId of inMemory.machineIds)
        waiting.add({ machineId, isLarge: false, count: Infinity });
      const starts = new Map(lastStarts);
      const usage = measure(stored);
      const taken = new Map<DueCalls, number>();
      const room = { all: deps.room(false), large: deps.room(true) };
      const mayClaim = (one: DueCalls): boolean =>
        (taken.get(one) ?? 0) < one.count &&
        Math.min(room.all, one.isLarge ? room.large : 1) > 0 &&
        mayRetry(usage, one);
      for (let left = slots; left > 0; left -= 1) {
        const next = [...waiting, ...due.filter(mayClaim)]
          .sort((first, second) => compare(starts, first.machineId, second.machineId))
          .find((one) => !waiting.has(one) || inMemory.start(one.machineId));
        if (next === undefined) break;
        note(starts, next.machineId);
        if (waiting.has(next)) continue;
        increment(taken, next);
        use(usage, next);
        room.all -= 1;
        if (next.isLarge) room.large -= 1;
      }
      return [...taken].map(([one, count]) => ({ ...one, count }));
    },
    noteDrained(calls) {
      stored = stored.filter((one) => !calls.some((drained) => isSameKind(one, drained)));
    },
    release() {
      stored = [];
    },
    shouldClaim: () => claimable().length > 0,
    inTurn(machineIds) {
      const others = claimable();
      return [...machineIds]
        .filter((id) => others.every(({ machineId }) => compare(lastStarts, id, machineId) <= 0))
        .sort((first, second) => compare(lastStarts, first, second));
    },
    holdsBack(effect) {
      if (retriedServiceOf(effect) === undefined) return false;
      const own = kindOf(effect, false);
      return (
        stored.some((one) => isSameKind(one, own)) || !mayRetry(measure([...stored, own]), own)
      );
    },
  };
}

function kindOf(effect: EffectRecord, isLarge: boolean): DueCalls {
  return { machineId: effect.machineId, retryOf: retriedServiceOf(effect), isLarge, count: 1 };
}

function use(usage: Usage, call: DueCalls): void {
  if (call.retryOf === undefined) usage.others += 1;
  else increment(usage.retries, serviceKey(call));
}

function serviceKey({ machineId, retryOf = "" }: Pick<DueCalls, "machineId" | "retryOf">): string {
  return `${machineId}\n${retryOf}`;
}

function compare(starts: ReadonlyMap<string, number>, first: string, second: string): number {
  return (starts.get(first) ?? 0) - (starts.get(second) ?? 0);
}

function increment<Key>(counts: Map<Key, number>, key: Key): void {
  counts.set(key, (counts.get(key) ?? 0) + 1);
}
