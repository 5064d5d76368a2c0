import { RANK, rankOf } from "../kernel/priority.ts";
import { countOldestTurns } from "../kernel/priority-order.ts";
import { countByRank, type DueCalls, isSameKind, retriedServiceOf } from "../ports/due-calls.ts";
import type { EffectRecord } from "../ports/records.ts";
import type { WaitingCalls } from "./waiting-calls.ts";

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

/** A machine, and the rank of the call that it would start next. */
interface Contender {
  readonly machineId: string;
  readonly rank: number;
}

/** The calls that wait in a worker's memory. */
interface InMemory {
  readonly machineIds: Iterable<string>;
  /** Start the machine's next call. @returns whether one could start */
  start(machineId: string): boolean;
}

/**
 * Shares slots among the calls without a declared limit. The highest priority goes first, and ties go to the machine that
 * started a call least recently. Every tenth turn ignores priority. Turns alone are not enough, because a call that hangs keeps
 * its slot, so each service's retries are bounded too.
 */
export interface MachineTurns {
  noteStart(effect: EffectRecord): void;
  /** Whether the next slot goes to a machine's oldest call, whatever its priority. */
  isOldestTurn(): boolean;
  /** Record that a call that waited in memory has had its turn. */
  noteTurn(machineId: string): void;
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
  /** Record that the claim has ended, and that the store has no more of these calls. */
  noteDrained(calls: readonly DueCalls[]): void;
  /** Forget the calls in the store, because no claim can start them now. */
  release(): void;
  /** Whether a call in the store could start now. */
  shouldClaim(): boolean;
  /** Sort these machines by turn, omitting those whose turn comes after that of a call in the store. */
  inTurn(machineIds: Iterable<string>): readonly string[];
  /** Whether a call is a retry that would exceed its service's bound, or overtake its retries in the store. */
  holdsBack(effect: EffectRecord): boolean;
}

export function createMachineTurns(deps: {
  readonly slots: number;
  /** The calls that run, or wait in memory. */
  readonly held: () => readonly EffectRecord[];
  readonly inMemory: Pick<WaitingCalls, "rankOf" | "hasPriorities">;
  /** How many small or large calls may be claimed. */
  readonly room: (isLarge: boolean) => number;
}): MachineTurns {
  /** When each machine last started a call. */
  const lastStarts = new Map<string, number>();
  /** The services whose latest attempt was aborted, as by its timeout. Their retries are bounded even while all calls fit. */
  const hanging = new Set<string>();
  let startCount = 0;
  let stored: readonly DueCalls[] = [];
  let turnCount = 0;
  /** When each machine last had a turn for its oldest call. These turns rotate separately, or a machine with high-priority calls would never get one. */
  const lastOldestTurns = new Map<string, number>();

  /** Set during a claim, so that high-priority calls in memory cannot take its slots, including those for the oldest calls. */
  let isClaiming = false;

  const hasPriorities = (): boolean =>
    deps.inMemory.hasPriorities() || stored.some(({ ranks }) => ranks !== undefined);

  const isOldestTurn = (): boolean => countOldestTurns(turnCount, 1) > 0 && hasPriorities();

  const noteTurn = (machineId: string): void => {
    if (isOldestTurn()) note(lastOldestTurns, machineId);
    turnCount += 1;
  };

  const compare = (
    starts: ReadonlyMap<string, number>,
    first: Contender,
    second: Contender,
  ): number => {
    const by = (last: typeof starts) =>
      (last.get(first.machineId) ?? 0) - (last.get(second.machineId) ?? 0);
    return isOldestTurn() ? by(lastOldestTurns) : second.rank - first.rank || by(starts);
  };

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
    isOldestTurn,
    noteTurn,
    noteEnd({ machineId, src }, wasAborted) {
      if (wasAborted) hanging.add(serviceKey({ machineId, retryOf: src }));
      else if (hanging.size > 0) hanging.delete(serviceKey({ machineId, retryOf: src }));
    },
    noteDeferred(effect, isLarge) {
      const own = kindOf(effect, isLarge);
      const known = stored.find((one) => isSameKind(one, own));
      const rank = rankOf(effect.call.priority);
      if (known !== undefined && rank <= rankAt(known, 0)) return;
      const ranked = { ...(known ?? own), ranks: countByRank([rank], 1).ranks };
      stored = [...stored.filter((one) => one !== known), ranked];
    },
    divide(slots, due, inMemory) {
      stored = due;
      const waiting = new Set<DueCalls>();
      for (const machineId of inMemory.machineIds)
        waiting.add({ machineId, isLarge: false, count: Infinity });
      const starts = new Map(lastStarts);
      const usage = measure(stored);
      const taken = new Map<DueCalls, number>();
      const oldest = new Map<DueCalls, number>();
      const contenderOf = (one: DueCalls) => ({
        one,
        machineId: one.machineId,
        rank: waiting.has(one)
          ? deps.inMemory.rankOf(one.machineId)
          : rankAt(one, (taken.get(one) ?? 0) - (oldest.get(one) ?? 0)),
      });
      const room = { all: deps.room(false), large: deps.room(true) };
      const mayClaim = (one: DueCalls): boolean =>
        (taken.get(one) ?? 0) < one.count &&
        Math.min(room.all, one.isLarge ? room.large : 1) > 0 &&
        mayRetry(usage, one);
      for (let left = slots; left > 0; left -= 1) {
        const next = [...waiting, ...due.filter(mayClaim)]
          .map(contenderOf)
          .sort((first, second) => compare(starts, first, second))
          .find(({ one }) => !waiting.has(one) || inMemory.start(one.machineId))?.one;
        if (next === undefined) break;
        note(starts, next.machineId);
        if (waiting.has(next)) continue;
        if (isOldestTurn()) increment(oldest, next);
        noteTurn(next.machineId);
        increment(taken, next);
        use(usage, next);
        room.all -= 1;
        if (next.isLarge) room.large -= 1;
      }
      isClaiming = taken.size > 0 && hasPriorities();
      return [...taken].map(([one, count]) => ({ ...one, count, oldestCount: oldest.get(one) }));
    },
    noteDrained(calls) {
      isClaiming = false;
      stored = stored.filter((one) => !calls.some((drained) => isSameKind(one, drained)));
    },
    release() {
      isClaiming = false;
      stored = [];
    },
    shouldClaim: () => claimable().length > 0,
    inTurn(machineIds) {
      if (isClaiming) return [];
      const others = claimable().map((one) => ({ ...one, rank: rankAt(one, 0) }));
      return [...machineIds]
        .map((machineId) => ({ machineId, rank: deps.inMemory.rankOf(machineId) }))
        .filter((own) => others.every((other) => compare(lastStarts, own, other) <= 0))
        .sort((first, second) => compare(lastStarts, first, second))
        .map(({ machineId }) => machineId);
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

function rankAt({ ranks }: DueCalls, at: number): number {
  return ranks?.[at] ?? RANK.normal;
}

function increment<Key>(counts: Map<Key, number>, key: Key): void {
  counts.set(key, (counts.get(key) ?? 0) + 1);
}
