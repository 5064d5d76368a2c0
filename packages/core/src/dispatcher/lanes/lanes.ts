import { exponentialDelayMs } from "../../kernel/exponential-delay.ts";
import { type LaneName, laneKey, laneOf, type Work, workKey } from "../../planner/work/work.ts";
import type { DeliveryRecord } from "../../ports/records.ts";
import type { BatchWork } from "../batches/sort-work.ts";
import {
  AT_ONCE,
  createLane,
  followingIn,
  insertInOrder,
  isDelivery,
  isDoingDelivery,
  type Lane,
  nextOf,
  removeSuspect,
  type Suspect,
  suspectOf,
} from "./lane.ts";
import { createReadyLanes } from "./ready-lanes.ts";

/**
 * Maximum buffered deliveries per lane: enough to keep it busy, yet few enough that one blocked subject cannot fill the
 * worker's buffer.
 */
export const HELD_PER_LANE_MAX = 50;

/**
 * The backoff for polling a lane whose next delivery waits for a timer. Polling is needed because another worker may
 * fire or cancel the timer.
 */
const TIMER_POLL_BACKOFF = { baseMs: 250, factor: 2, maxMs: 5_000 };

/** The result of one read: the unbuffered deliveries of its lanes, starting from the oldest and without gaps. */
export interface Page {
  readonly deliveries: readonly DeliveryRecord[];
  /** Whether the read reached its limit, so that more may remain. */
  readonly isCut: boolean;
  /** The lanes that were read, if only some were. */
  readonly only?: readonly LaneName[];
}

/** A worker's buffered work, by lane. Each lane runs one work item at a time, and lanes run concurrently. */
export interface Lanes {
  /** Buffer a result, timer or command. */
  add(work: Exclude<Work, { kind: "delivery" }>): void;
  /**
   * Buffer a page's deliveries, up to each lane's limit. A delivery that waits for a timer stays in the store, as do
   * those behind it.
   *
   * @returns whether a lane began to wait for a timer, so that due timers should be read
   */
  addPage(page: Page, nowMs: number): boolean;
  /**
   * Take due work from idle lanes. Each lane is then busy until {@link Lanes.finish}. Suspected poison messages are
   * skipped.
   *
   * @param only - `results` takes only service call results
   */
  takeReady(limit: number, nowMs: number, only?: "results"): readonly Work[];
  /**
   * Work of the same kind queued behind `work`, which is in flight. It stays in the lane until {@link Lanes.finish}.
   */
  following(work: Work, countMax: number): readonly BatchWork[];
  /** Due work that may have crashed a worker: it has more deliveries than attempts. */
  findSuspect(nowMs: number): Suspect | undefined;
  take(suspect: Suspect): Work;
  /** Make a lane busy with work that was never buffered. @returns false if the lane has other work */
  reserve(work: Work): boolean;
  /** Remove completed work and free its lane. */
  finish(work: Work): void;
  /**
   * Drop work that this worker cannot settle, or cannot settle yet. The lane's pending deliveries are then reread in
   * order.
   *
   * @param readAtMs - the earliest time for that read
   */
  abandon(work: Work, readAtMs?: number): void;
  /**
   * Drop a timer that this worker cannot fire now, along with the later timers of its lane. They stay due in the store,
   * so a later read finds them again.
   */
  dropTimers(work: Extract<Work, { kind: "timer" }>): void;
  /** Return work to its lane, to be retried after a delay. */
  putBack(work: Work, notBeforeMs: number): void;
  /** Replace a buffered delivery with its current stored state. */
  update(delivery: DeliveryRecord): void;
  /** The large deliveries that are due and first in their lanes, longest waiting first. */
  largeHeads(nowMs: number): readonly DeliveryRecord[];
  /** Give a large delivery its envelope, or drop it if it no longer exists. {@link Lanes.putBack} frees the envelope again. */
  setEnvelope(id: string, envelope: string | undefined): void;
  /** Drop the queued deliveries of shards that are no longer leased. */
  dropShards(shards: ReadonlySet<number>): void;
  isBusyIn(shard: number): boolean;
  isBusy(lane: LaneName): boolean;
  heldDeliveryIds(): readonly string[];
  heldDeliveries(): number;
  heldTimers(): number;
  /** Service calls whose results are buffered. */
  heldEffectIds(): readonly string[];
  /** When the next delayed work is due, in monotonic ms, or undefined if there is none. */
  nextDueMs(nowMs: number): number | undefined;
  /** Lanes with a backlog in the store. */
  withBacklog(): readonly LaneName[];
  /** Lanes with a backlog in the store and free buffer space. */
  refillable(nowMs: number): readonly LaneName[];
  busyLanes(): number;
  /** The number of idle lanes with due work. */
  dueLaneCount(nowMs: number): number;
}

export function createLanes(): Lanes {
  const lanes = new Map<string, Lane>();
  const heldKeys = new Set<string>(); // the work keys of buffered results, timers and commands
  const laneByDeliveryId = new Map<string, Lane>();
  const heldEffects = new Map<string, string>(); // work key → call id
  const ready = createReadyLanes();
  const withMore = new Set<Lane>();
  const largeIds = new Set<string>(); // may contain deliveries that are no longer buffered
  let busy = 0;
  let timers = 0; // buffered timers

  const laneFor = (name: LaneName): Lane => {
    const key = laneKey(name);
    const found = lanes.get(key);
    if (found) return found;
    const lane = createLane(name);
    lanes.set(key, lane);
    return lane;
  };

  /** Finds a buffered delivery's lane by id, which avoids rebuilding the lane key. */
  const laneOfWork = (work: Work): Lane =>
    (isDelivery(work) ? laneByDeliveryId.get(work.delivery.id) : undefined) ??
    laneFor(laneOf(work));

  const setMore = (lane: Lane, hasMore: boolean): void => {
    lane.hasMore = hasMore;
    if (hasMore) withMore.add(lane);
    else withMore.delete(lane);
  };

  const settleLane = (lane: Lane): void => {
    if (lane.current !== undefined) return;
    if (lane.queue.length + lane.urgent.length > 0) ready.put(lane);
    else {
      ready.remove(lane);
      if (!lane.hasMore) lanes.delete(lane.key);
    }
  };

  const take = (lane: Lane, work: Work): Work => {
    ready.remove(lane);
    lane.current = work;
    busy += 1;
    return work;
  };

  const release = (lane: Lane): void => {
    if (lane.current !== undefined) busy -= 1;
    lane.current = undefined;
    settleLane(lane);
  };

  const dropQueued = (lane: Lane, from: number): void => {
    for (const delivery of lane.queue.splice(from)) laneByDeliveryId.delete(delivery.id);
  };

  const remove = (lane: Lane, work: Work): void => {
    if (!isDelivery(work)) {
      const key = workKey(work);
      if (heldKeys.delete(key) && work.kind === "timer") timers -= 1;
      heldEffects.delete(key);
      if (lane.current === work) return;
      const at = lane.urgent.findIndex((next) => next.work === work);
      if (at >= 0) lane.urgent.splice(at, 1);
      return;
    }
    const at = lane.queue.findIndex(({ id }) => id === work.delivery.id);
    if (at >= 0) {
      lane.queue.splice(at, 1);
      laneByDeliveryId.delete(work.delivery.id);
    }
    lane.notBeforeMs = AT_ONCE;
  };

  /**
   * Allow an immediate read of a lane that was waiting for a timer, because the work that just finished may have fired
   * or cancelled that timer.
   */
  const endTimerWait = (lane: Lane): void => {
    if (lane.timerWaits === 0 || lane.queue.length > 0) return;
    lane.timerWaits = 0;
    lane.readAtMs = AT_ONCE;
  };

  /**
   * Schedule the next read of a lane whose next delivery waits for a timer. The first retry is immediate, because the
   * previous read may have begun before the timer's commit; later retries back off.
   */
  const waitForTimer = (lane: Lane, nowMs: number): void => {
    const backoffMs = exponentialDelayMs(TIMER_POLL_BACKOFF, lane.timerWaits);
    lane.readAtMs = lane.timerWaits === 0 ? AT_ONCE : nowMs + backoffMs;
    lane.timerWaits += 1;
  };

  /** @returns false if the delivery, and therefore all later ones of its lane, must stay in the store */
  const accept = (lane: Lane, delivery: DeliveryRecord, nowMs: number): boolean => {
    if (delivery.waitsForTimer) waitForTimer(lane, nowMs);
    else lane.timerWaits = 0;
    if (delivery.waitsForTimer || lane.queue.length >= HELD_PER_LANE_MAX) {
      setMore(lane, true);
      return false;
    }
    insertInOrder(lane.queue, delivery);
    laneByDeliveryId.set(delivery.id, lane);
    if (delivery.isLarge) largeIds.add(delivery.id);
    if (lane.queue[0] === delivery && !isDoingDelivery(lane)) {
      lane.notBeforeMs = nowMs + delivery.dueInMs;
    }
    settleLane(lane);
    return true;
  };

  const setEnvelope: Lanes["setEnvelope"] = (id, envelope) => {
    const lane = laneByDeliveryId.get(id);
    const delivery = lane?.queue.find((one) => one.id === id);
    if (lane === undefined || delivery === undefined) return;
    if (envelope === undefined) remove(lane, { kind: "delivery", delivery });
    else lane.queue[lane.queue.indexOf(delivery)] = { ...delivery, envelope };
    settleLane(lane);
  };

  return {
    setEnvelope,

    largeHeads(nowMs) {
      const heads: DeliveryRecord[] = [];
      for (const id of largeIds) {
        const lane = laneByDeliveryId.get(id);
        const head = lane?.queue[0];
        if (lane === undefined) largeIds.delete(id);
        else if (head?.id === id && lane.notBeforeMs <= nowMs) heads.push(head);
      }
      return heads;
    },

    add(work) {
      const key = workKey(work);
      if (heldKeys.has(key)) return;
      heldKeys.add(key);
      if (work.kind === "timer") timers += 1;
      if (work.kind === "effect-result") heldEffects.set(key, work.effect.id);
      const lane = laneFor(laneOf(work));
      lane.urgent.push({ work, notBeforeMs: AT_ONCE });
      settleLane(lane);
    },

    addPage(page, nowMs) {
      const refused = new Set<Lane>();
      for (const delivery of page.deliveries) {
        if (laneByDeliveryId.has(delivery.id)) continue;
        const lane = laneFor({ machineId: delivery.sink, subject: delivery.subject });
        if (refused.has(lane)) continue;
        if (!accept(lane, delivery, nowMs)) refused.add(lane);
      }
      for (const name of page.isCut ? [] : (page.only ?? [])) {
        const lane = laneFor(name);
        if (!refused.has(lane)) setMore(lane, false);
        settleLane(lane);
      }
      return [...refused].some(({ timerWaits }) => timerWaits === 1);
    },

    takeReady(limit, nowMs, only) {
      const taken: Work[] = [];
      for (const lane of ready.due(nowMs, limit)) {
        if (taken.length >= limit) break;
        const work = nextOf(lane, nowMs, only);
        if (work !== undefined) taken.push(take(lane, work));
      }
      return taken;
    },

    following: (work, countMax) => followingIn(laneOfWork(work), work, countMax),

    findSuspect(nowMs) {
      for (const lane of ready.suspects()) {
        const suspect = suspectOf(lane, nowMs);
        if (suspect !== undefined) return suspect;
      }
      return undefined;
    },

    take(suspect) {
      const lane = laneFor(laneOf(suspect));
      removeSuspect(lane, suspect);
      return take(lane, suspect);
    },

    reserve(work) {
      const name = laneOf(work);
      if (lanes.has(laneKey(name))) return false;
      take(laneFor(name), work);
      return true;
    },

    finish(work) {
      const lane = laneOfWork(work);
      remove(lane, work);
      endTimerWait(lane);
      release(lane);
    },

    abandon(work, readAtMs = AT_ONCE) {
      const lane = laneOfWork(work);
      remove(lane, work);
      if (isDelivery(work)) {
        dropQueued(lane, 0);
        setMore(lane, true);
        lane.readAtMs = readAtMs;
        lane.timerWaits = 0;
      }
      endTimerWait(lane);
      release(lane);
    },

    dropTimers(work) {
      const lane = laneOfWork(work);
      remove(lane, work);
      for (const entry of lane.urgent.splice(0)) {
        if (entry.work.kind === "timer") remove(lane, entry.work);
        else lane.urgent.push(entry);
      }
      release(lane);
    },

    putBack(work, notBeforeMs) {
      const lane = laneOfWork(work);
      if (isDelivery(work)) lane.notBeforeMs = notBeforeMs;
      else lane.urgent.unshift({ work, notBeforeMs });
      if (isDelivery(work) && work.delivery.isLarge) {
        const { id } = work.delivery;
        setEnvelope(id, "");
        // Move it to the end, so that deliveries that keep failing do not take every turn.
        if (largeIds.delete(id)) largeIds.add(id);
      }
      release(lane);
    },

    update(delivery) {
      const lane = laneFor({ machineId: delivery.sink, subject: delivery.subject });
      const at = lane.queue.findIndex(({ id }) => id === delivery.id);
      if (at >= 0) lane.queue[at] = delivery;
    },

    dropShards(shards) {
      for (const lane of [...lanes.values()]) {
        const [first] = lane.queue;
        if (first === undefined || !shards.has(first.fence.shard)) continue;
        dropQueued(lane, isDoingDelivery(lane) ? 1 : 0);
        setMore(lane, false);
        settleLane(lane);
      }
    },

    isBusyIn(shard) {
      for (const { current, queue } of lanes.values()) {
        const running = current?.kind === "command" ? current.command : queue[0];
        if (current !== undefined && running?.fence?.shard === shard) return true;
      }
      return false;
    },

    isBusy: (name) => lanes.get(laneKey(name))?.current !== undefined,

    heldDeliveryIds: () => [...laneByDeliveryId.keys()],
    heldDeliveries: () => laneByDeliveryId.size,
    heldTimers: () => timers,
    heldEffectIds: () => [...heldEffects.values()],
    busyLanes: () => busy,
    dueLaneCount: ready.dueCount,
    nextDueMs: ready.nextDueMs,
    withBacklog: () => [...withMore].map(({ name }) => name),
    refillable: (nowMs) =>
      [...withMore]
        .filter(({ queue, readAtMs }) => queue.length < HELD_PER_LANE_MAX / 2 && readAtMs <= nowMs)
        .map(({ name }) => name),
  };
}
