import type { LaneStore, TimerPlace } from "../../ports/engine-store.ts";
import type { Lanes } from "./lanes.ts";

/** Reads due timers from the store into the lanes. */
export interface TimerReader {
  /**
   * Read pages until the buffer is full. The next read resumes where this one stopped: timers that this worker cannot
   * fire stay due, and would hide all later ones if every read began at the first.
   */
  read(shards: readonly number[]): Promise<void>;
  /** Whether the last read left out timers that wait for earlier work of their instances. */
  hasWaiting(): boolean;
}

/** @param limits - timers per page, timers held, and pages with waiting timers per read (default: no limit) */
export function createTimerReader(
  store: Pick<LaneStore, "dueTimers">,
  lanes: Pick<Lanes, "add" | "heldTimers">,
  limits: { readonly readMax: number; readonly heldMax: number; readonly waitingPagesMax?: number },
): TimerReader {
  const { waitingPagesMax = Number.POSITIVE_INFINITY } = limits;
  let after: TimerPlace | undefined;
  let waitingPages = 0;

  return {
    async read(shards) {
      waitingPages = 0;
      if (shards.length === 0) return;
      do {
        const limit = Math.min(limits.readMax, limits.heldMax - lanes.heldTimers());
        if (limit <= 0) return;
        const page = await store.dueTimers(shards, limit, after);
        for (const timer of page.timers) lanes.add({ kind: "timer", timer });
        after = page.cutAt;
        if (page.hasWaiting) waitingPages += 1;
      } while (after !== undefined && waitingPages < waitingPagesMax);
    },
    hasWaiting: () => waitingPages > 0,
  };
}
