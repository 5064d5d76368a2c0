import { RANK } from "../../kernel/priority.ts";
import { countOldestTurns, inServingOrder } from "../../kernel/priority-order.ts";
import { dueAtMs, type Lane, rankOfLane, suspectOf } from "./lane.ts";

/** Idle lanes that have work, either due or delayed. */
export interface ReadyLanes {
  /** Add a lane that has work. Call it again whenever that work changes. */
  put(lane: Lane): void;
  remove(lane: Lane): void;
  /** Lanes with due work, by priority and then longest waiting first, for a batch that takes up to `limit` of them. */
  due(nowMs: number, limit: number): Iterable<Lane>;
  dueCount(nowMs: number): number;
  /** Lanes whose next work is a suspected poison message. */
  suspects(): Iterable<Lane>;
  /** When the next delayed lane is due, or undefined if there is none. */
  nextDueMs(nowMs: number): number | undefined;
}

/**
 * Delayed lanes are kept apart and scanned only when one of them is due, because there may be many, for example after
 * an outage.
 */
export function createReadyLanes(): ReadyLanes {
  const dueLanes = new Set<Lane>();
  const waiting = new Map<Lane, number>();
  const suspects = new Set<Lane>();
  const ranks = new Map<Lane, number>(); // of the lanes whose priority is not normal
  let turns = 0;
  let nowMs: number | undefined; // the latest time passed in
  let nextMs: number | undefined; // lower bound on the due times in `waiting`, if it has any
  let isExact = true; // whether a lane is due exactly at `nextMs`

  const stopWaiting = (lane: Lane): void => {
    if (nextMs !== undefined && waiting.get(lane) === nextMs) isExact = false;
    waiting.delete(lane);
  };

  const sort = (lane: Lane, atMs: number): void => {
    stopWaiting(lane);
    if (nowMs !== undefined && atMs <= nowMs) {
      dueLanes.add(lane);
      return;
    }
    dueLanes.delete(lane);
    waiting.set(lane, atMs);
    if (nextMs !== undefined && atMs > nextMs) return;
    nextMs = atMs;
    isExact = true;
  };

  const findNext = (): void => {
    nextMs = undefined;
    for (const dueMs of waiting.values()) nextMs = Math.min(nextMs ?? dueMs, dueMs);
    isExact = true;
  };

  const wake = (atMs: number): void => {
    nowMs = Math.max(nowMs ?? atMs, atMs);
    if (nextMs === undefined || nowMs < nextMs) return;
    for (const [lane, dueMs] of [...waiting]) if (dueMs <= nowMs) sort(lane, dueMs);
    findNext();
  };

  return {
    put(lane) {
      const atMs = dueAtMs(lane);
      if (atMs === undefined) return;
      if (suspectOf(lane, "any time") === undefined) suspects.delete(lane);
      else suspects.add(lane);
      const rank = rankOfLane(lane);
      if (rank === RANK.normal) ranks.delete(lane);
      else ranks.set(lane, rank);
      sort(lane, atMs);
    },
    remove(lane) {
      dueLanes.delete(lane);
      stopWaiting(lane);
      suspects.delete(lane);
      ranks.delete(lane);
    },
    due(atMs, limit) {
      wake(atMs);
      if (ranks.size === 0) return dueLanes;
      const count = Math.max(0, Math.min(limit, dueLanes.size));
      const oldestCount = countOldestTurns(turns, count);
      turns += count;
      return inServingOrder([...dueLanes], oldestCount, (lane) => ranks.get(lane) ?? RANK.normal);
    },
    dueCount(atMs) {
      wake(atMs);
      return dueLanes.size;
    },
    suspects: () => suspects,
    nextDueMs(atMs) {
      wake(atMs);
      if (!isExact) findNext();
      return waiting.size === 0 ? undefined : nextMs;
    },
  };
}
