/** A set of FIFO queues, served round-robin. Each lane has at most one item in flight. */
export interface Lanes<Item> {
  add(lane: string, item: Item): void;
  /** The next item of an idle lane. The lane is then busy until {@link free} or {@link putBack}. */
  take(nowMs: number): Item | undefined;
  /** Finish the lane's in-flight item. */
  free(lane: string): void;
  /** Return the in-flight item to the head of its lane, and block the lane until `dueAtMs`. */
  putBack(lane: string, item: Item, dueAtMs: number): void;
  /** Number of queued items. */
  size(): number;
  /** The earliest due time of a delayed lane; undefined if there is none. */
  nextDueMs(): number | undefined;
  /** Remove all queued items, or those that match the predicate. */
  removeWaiting(matches?: (item: Item) => boolean): readonly Item[];
  /** All queued items, grouped by lane. */
  waiting(): readonly Item[];
}

interface Lane<Item> {
  items: Item[];
  busy: boolean;
  dueAtMs: number;
}

/**
 * Create empty lanes. The cost of an operation does not depend on the number of lanes, except for operations that scan
 * all queued or delayed lanes.
 */
export function createLanes<Item>(): Lanes<Item> {
  const lanes = new Map<string, Lane<Item>>();
  /** Ready lanes, as a two-stack queue. */
  let front: string[] = [];
  let ready: string[] = [];
  const delayed = new Set<string>();
  let waiting = 0;

  const laneOf = (name: string): Lane<Item> => {
    const known = lanes.get(name);
    if (known !== undefined) return known;
    const made = { items: [], busy: false, dueAtMs: 0 };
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
      waiting += 1;
      if (lane.items.length === 1 && !lane.busy) ready.push(name);
    },
    take(nowMs) {
      if (delayed.size > 0) wakeDelayed(nowMs);
      for (let name = nextReady(); name !== undefined; name = nextReady()) {
        const lane = lanes.get(name);
        if (lane === undefined || lane.busy || delayed.has(name)) continue;
        const item = lane.items.shift();
        if (item === undefined) continue;
        lane.busy = true;
        waiting -= 1;
        return item;
      }
      return undefined;
    },
    free(name) {
      const lane = lanes.get(name);
      if (lane === undefined) return;
      lane.busy = false;
      if (lane.items.length === 0) lanes.delete(name);
      else if (!delayed.has(name)) ready.push(name);
    },
    putBack(name, item, dueAtMs) {
      const lane = laneOf(name);
      lane.items.unshift(item);
      waiting += 1;
      lane.busy = false;
      lane.dueAtMs = dueAtMs;
      delayed.add(name);
    },
    size: () => waiting,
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
        if (!lane.busy) lanes.delete(name);
      }
      waiting -= removed.length;
      return removed;
    },
    waiting: () => [...lanes.values()].flatMap(({ items }) => items),
  };
}
