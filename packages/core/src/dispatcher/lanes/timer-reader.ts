import type { LaneStore, TimerPlace } from "../../ports/engine-store.ts";
import type { Lanes } from "./lanes.ts";

/** Reads due timers from the store into the lanes. */
export interface TimerReader {
  /**
   * Read pages of due timers until the buffer is full. The next read resumes where this one stopped. Otherwise, timers
   * that this worker cannot fire, and that therefore stay due, would fill every read and hide all later timers.
   */
  read(shards: readonly number[]): Promise<void>;
  /** Whether the last read left out timers that wait for earlier work of their instances. */
  hasWaiting(): boolean;
}

/**
 * @param limits - `readMax`: timers per page; `heldMax`: buffered timers; `waitingPagesMax`: pages per read that
 *   contain timers waiting for earlier work (default: no limit)
 */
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
