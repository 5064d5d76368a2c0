import type { LaneReader } from "./lane-reader.ts";
import type { Lanes } from "./lanes.ts";

/** Decides when the store is read for new work. */
export interface ReadScheduler {
  /** Read now, unless the dispatcher is stopped or the store is unreachable. */
  read(sweep: boolean): void;
  /**
   * Request a read. While a transaction is in flight, the read is deferred until it ends, since new work could not
   * start before then anyway.
   */
  poke(): void;
  /** Read if a read was deferred, or if the lanes have room for their backlog. */
  readAfterBatch(): void;
  /** Sweep now, and then periodically. */
  startSweeps(): void;
  stopSweeps(): void;
}

export function createReadScheduler(deps: {
  readonly reader: Pick<LaneReader, "read" | "needsRefill">;
  readonly lanes: Pick<Lanes, "refillable">;
  readonly sweepMs: number;
  readonly nowMs: () => number;
  readonly canRead: () => boolean;
  readonly hasBatchInFlight: () => boolean;
}): ReadScheduler {
  const { reader, lanes, nowMs } = deps;
  let isReadRequested = false;
  let sweepTimer: NodeJS.Timeout | undefined;

  const read = (sweep: boolean): void => {
    isReadRequested = false;
    if (deps.canRead()) reader.read(sweep);
  };

  return {
    read,
    poke() {
      if (deps.hasBatchInFlight()) isReadRequested = true;
      else read(false);
    },
    readAfterBatch() {
      if (isReadRequested || lanes.refillable(nowMs()).length > 0 || reader.needsRefill())
        read(false);
    },
    startSweeps() {
      sweepTimer = setInterval(() => read(true), deps.sweepMs);
      read(true);
    },
    stopSweeps: () => clearInterval(sweepTimer),
  };
}
