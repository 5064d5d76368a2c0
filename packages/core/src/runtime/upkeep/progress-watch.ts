import type { DispatcherProgress } from "../../dispatcher/dispatcher-progress.ts";
import type { StoreWatch } from "./store-watch.ts";

/** A worker's lack of progress. */
export interface Stall {
  readonly stalledMs: number;
  /** What the worker is waiting for, as a noun phrase. */
  readonly waitsFor: string;
  /** Whether a database outage explains the stall. */
  readonly isOutage: boolean;
}

/** Decides whether a worker has stopped making progress. */
export interface ProgressWatch {
  /** Sample the dispatcher; call it at each heartbeat. */
  findStall(): Stall | undefined;
}

/**
 * A worker is stalled if a store operation has been pending or failing for `stallMs`, or if its dispatcher has held
 * work for that long and settled none of it.
 */
export function watchProgress(deps: {
  readonly store: Pick<StoreWatch, "isUnavailable" | "oldestOperation">;
  readonly dispatcher: () => DispatcherProgress;
  readonly stallMs: number;
  /** The most time that one sample counts, so that a process is not blamed for the time that it was suspended. */
  readonly sampleMaxMs: number;
}): ProgressWatch {
  const { store, stallMs } = deps;
  let last = { atMs: performance.now(), settledCount: 0 };
  let stalledMs = 0;
  return {
    findStall() {
      const { settledCount, waitsFor } = deps.dispatcher();
      const atMs = performance.now();
      const isOutage = store.isUnavailable();
      const isWaiting = waitsFor !== undefined && settledCount === last.settledCount && !isOutage;
      stalledMs = isWaiting ? stalledMs + Math.min(atMs - last.atMs, deps.sampleMaxMs) : 0;
      last = { atMs, settledCount };
      const oldest = store.oldestOperation();
      if (oldest !== undefined && oldest.ageMs > stallMs)
        return { stalledMs: oldest.ageMs, waitsFor: `the database (${oldest.kind})`, isOutage };
      return isWaiting && stalledMs > stallMs ? { stalledMs, waitsFor, isOutage } : undefined;
    },
  };
}
