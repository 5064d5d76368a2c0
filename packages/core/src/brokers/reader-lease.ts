import { sleep, waitAtMost } from "../kernel/wait.ts";
import type { Inflow } from "./broker-driver.ts";

/** A reader that cannot confirm its lease for this long stops, and so returns its messages before a successor stops waiting for them. */
const UNCONFIRMED_MAX_MS = 15_000;
/** How long a release waits for the store. The lease also ends with its worker's. */
const RELEASE_WAIT_MS = 1_000;

/** Lets one worker at a time read an input whose broker would otherwise divide a subject's messages among them. */
export interface ReaderLease {
  /**
   * Wait until no other worker reads the input.
   *
   * @param onStandby - called once, if another one does
   * @returns undefined if `signal` was aborted first
   */
  acquire(signal: AbortSignal, onStandby: () => void): Promise<HeldLease | undefined>;
}

export interface HeldLease extends ReaderClaim {
  /** Aborted once another worker has the lease, or may have it. */
  readonly lost: AbortSignal;
  /** Never rejects. @param isSettled - whether the broker has got back every message of this reader and its predecessors */
  release(isSettled: boolean): Promise<void>;
}

export interface ReaderClaim {
  /** Whether an earlier reader died, froze or lost its connection, so that the broker may still count messages as delivered to it. */
  readonly followsLostReader: boolean;
}

/** The inflow of an intake. A direct subscription has no lease. */
export interface LeasedInflow extends Inflow {
  readonly readerLease?: ReaderLease | undefined;
}

export function createReaderLease(store: {
  /** Take or confirm the lease. @returns undefined if another worker has it */
  claim(): Promise<ReaderClaim | undefined>;
  release(isSettled: boolean): Promise<void>;
  readonly intervalMs: number;
}): ReaderLease {
  const { intervalMs } = store;
  /** A late release must not end the next lease. */
  let releasing: Promise<void> | undefined;

  const hold = (claim: ReaderClaim): HeldLease => {
    const ended = new AbortController();
    const { signal } = ended;
    const expiry = setTimeout(() => ended.abort(), UNCONFIRMED_MAX_MS).unref();
    const confirm = async (): Promise<void> => {
      for (;;) {
        await sleep(intervalMs, { signal, ref: false });
        if (signal.aborted) return clearTimeout(expiry);
        await store.claim().then(
          (confirmed) => (confirmed ? expiry.refresh() : ended.abort()),
          () => undefined, // the worker reports a database outage elsewhere
        );
      }
    };
    const confirming = confirm();
    return {
      ...claim,
      lost: signal,
      async release(isSettled) {
        ended.abort();
        releasing = confirming.then(() => store.release(isSettled)).catch(() => undefined);
        await waitAtMost(RELEASE_WAIT_MS, releasing);
      },
    };
  };

  const poll: ReaderLease["acquire"] = async (signal, onStandby) => {
    await releasing;
    let isStandby = false;
    while (!signal.aborted) {
      const claim = await store.claim().catch(() => "unknown" as const);
      if (signal.aborted) break;
      if (typeof claim === "object") return hold(claim);
      if (claim === undefined && !isStandby) onStandby();
      isStandby ||= claim === undefined;
      await sleep(intervalMs, { signal });
    }
    return undefined;
  };

  return {
    // A stop does not wait for a store that hangs.
    acquire: (signal, onStandby) =>
      new Promise((resolve) => {
        const stop = (): void => resolve(undefined);
        if (signal.aborted) return stop();
        signal.addEventListener("abort", stop);
        void poll(signal, onStandby)
          .then(resolve)
          .finally(() => signal.removeEventListener("abort", stop));
      }),
  };
}
