/** A set of FIFO queues, served round-robin. Each lane has at most one item, or one run of items, in flight. */
export interface Lanes<Item> {
  add(lane: string, item: Item): void;
  /** The next item of an idle lane. The lane is then busy until {@link free} or {@link putBack}. */
  take(nowMs: number): Item | undefined;
  /**
   * Take further items of the lane that {@link take} has just served, until they reach either limit. It is busy until
   * each is freed or put back.
   */
  takeMore(lane: string, taken: Item, max: number, bytesMax?: number): readonly Item[];
  /** Finish one in-flight item of the lane. */
  free(lane: string): void;
  /** Return an in-flight item to the head of its lane, in the order of its run, and block the lane until `dueAtMs`. */
  putBack(lane: string, item: Item, dueAtMs: number): void;
  /** Number of queued items. */
  size(): number;
  /** Total size of the queued items. */
  bytes(): number;
  /** The earliest due time of a delayed lane; undefined if there is none. */
  nextDueMs(): number | undefined;
  /** Remove all queued items, or those that match the predicate. */
  removeWaiting(matches?: (item: Item) => boolean): readonly Item[];
  /** All queued items, grouped by lane. */
  waiting(): readonly Item[];
}

interface Lane<Item> {
  items: Item[];
  /** The number of items in flight. */
  busy: number;
  /** The position of each item in the run that is in flight. */
  ranks?: ReadonlyMap<Item, number>;
  dueAtMs: number;
}

/**
 * Create empty lanes. The cost of an operation does not depend on the number of lanes, except for operations that scan
 * all queued or delayed lanes.
 *
 * @param bytesOf - an item's size, which must not change while it is queued
 */
export function createLanes<Item>(bytesOf: (item: Item) => number = () => 0): Lanes<Item> {
  const lanes = new Map<string, Lane<Item>>();
  /** Ready lanes, as a two-stack queue. */
  let front: string[] = [];
  let ready: string[] = [];
  const delayed = new Set<string>();
  let waiting = 0;
  let bytes = 0;

  const laneOf = (name: string): Lane<Item> => {
    const known = lanes.get(name);
    if (known !== undefined) return known;
    const made = { items: [], busy: 0, dueAtMs: 0 };
    lanes.set(name, made);
    return made;
  };
  /** The next ready lane. Uses `pop` on a reversed array, since `shift` would move all other elements. */
  const nextReady = (): string | undefined => {
    if (front.length === 0) {
      front = ready.reverse();
      ready = [];
    }
    return front.pop();
  };
  const dueOf = (name: string) => lanes.get(name)?.dueAtMs ?? 0;
  /** Make the delayed lanes that are due ready again, ahead of the other ready lanes. */
  const wakeDelayed = (nowMs: number): void => {
    const due = [...delayed].filter((name) => dueOf(name) <= nowMs);
    for (const name of due) delayed.delete(name);
    front.push(...due.sort((first, second) => dueOf(first) - dueOf(second)).reverse());
  };

  return {
    add(name, item) {
      const lane = laneOf(name);
      lane.items.push(item);
      bytes += bytesOf(item);
      waiting += 1;
      if (lane.items.length === 1 && lane.busy === 0) ready.push(name);
    },
    take(nowMs) {
      if (delayed.size > 0) wakeDelayed(nowMs);
      for (let name = nextReady(); name !== undefined; name = nextReady()) {
        const lane = lanes.get(name);
        if (lane === undefined || lane.busy > 0 || delayed.has(name)) continue;
        const item = lane.items.shift();
        if (item === undefined) continue;
        lane.busy = 1;
        waiting -= 1;
        bytes -= bytesOf(item);
        return item;
      }
      return undefined;
    },
    takeMore(name, taken, max, bytesMax = Infinity) {
      const lane = laneOf(name);
      const bytesBefore = bytes;
      let count = 0;
      for (const item of lane.items) {
        if (count >= max || bytesBefore - bytes >= bytesMax) break;
        count += 1;
        bytes -= bytesOf(item);
      }
      const more = lane.items.splice(0, count);
      if (more.length > 0) lane.ranks = new Map([taken, ...more].map((item, at) => [item, at]));
      lane.busy += more.length;
      waiting -= more.length;
      return more;
    },
    free(name) {
      const lane = lanes.get(name);
      if (lane === undefined || !finishOne(lane)) return;
      if (lane.items.length === 0) lanes.delete(name);
      else if (!delayed.has(name)) ready.push(name);
    },
    putBack(name, item, dueAtMs) {
      const lane = laneOf(name);
      const rankOf = (one: Item) => lane.ranks?.get(one) ?? Infinity;
      const at = lane.items.findIndex((other) => rankOf(other) >= rankOf(item));
      lane.items.splice(at < 0 ? lane.items.length : at, 0, item);
      bytes += bytesOf(item);
      waiting += 1;
      finishOne(lane);
      lane.dueAtMs = dueAtMs;
      delayed.add(name);
    },
    size: () => waiting,
    bytes: () => bytes,
    nextDueMs() {
      let least: number | undefined;
      for (const name of delayed) {
        const dueAtMs = lanes.get(name)?.dueAtMs;
        if (dueAtMs !== undefined && (least === undefined || dueAtMs < least)) least = dueAtMs;
      }
      return least;
    },
    removeWaiting(matches = () => true) {
      const removed: Item[] = [];
      for (const [name, lane] of lanes) {
        removed.push(...lane.items.filter(matches));
        lane.items = lane.items.filter((item) => !matches(item));
        if (lane.items.length > 0) continue;
        delayed.delete(name);
        if (lane.busy === 0) lanes.delete(name);
      }
      waiting -= removed.length;
      for (const item of removed) bytes -= bytesOf(item);
      return removed;
    },
    waiting: () => [...lanes.values()].flatMap(({ items }) => items),
  };
}

/** @returns whether the lane has nothing left in flight */
function finishOne(lane: Lane<unknown>): boolean {
  lane.busy = Math.max(0, lane.busy - 1);
  if (lane.busy === 0) lane.ranks = undefined;
  return lane.busy === 0;
}
