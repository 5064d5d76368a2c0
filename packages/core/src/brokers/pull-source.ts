import { exponentialDelayMs } from "../kernel/exponential-delay.ts";
import type { Arrival, BrokerSource, Inflow } from "./broker-driver.ts";
import { SOURCE_BACKOFF } from "./source-backoff.ts";

/** What a pull-based driver implements for a topic. */
export interface PullSource {
  readonly leaseMs: number | undefined;
  /**
   * Fetch up to `max` messages. May wait briefly for the first one, or longer until `hurry` is aborted.
   *
   * @param hurry - aborted when a caller is waiting for this pull to end. If it is already aborted at the start, an
   *   empty result must mean that the topic is empty.
   */
  pull(max: number, signal: AbortSignal, hurry?: AbortSignal): Promise<readonly Arrival[]>;
  renew?(arrivals: readonly Arrival[]): Promise<void>;
  close(): Promise<void>;
  /** Delay after an empty pull; 0 if the pull itself long-polls. */
  readonly idleMs: number;
}

/** Fallback polling interval for buffer space that became free without a notification. */
const FULL_POLL_INTERVAL_MS = 60_000;

/** Create a source that fetches messages while the consumer has capacity. */
export function createPullSource(inflow: Inflow, source: PullSource): BrokerSource {
  const stopped = new AbortController();
  const { signal } = stopped;
  const emptinessWaiters: ((isEmpty: boolean) => void)[] = [];
  let endWait: (() => void) | undefined;
  let failures = 0;
  let hurry = new AbortController();
  signal.addEventListener("abort", () => hurry.abort());
  let currentPull: Promise<number | undefined> | undefined;

  const wait = (ms: number): Promise<void> =>
    new Promise((resolve) => {
      if (signal.aborted || ms === 0) return resolve();
      const timer = setTimeout(resolve, ms);
      endWait = () => {
        clearTimeout(timer);
        resolve();
      };
    });

  /**
   * Pull one batch.
   *
   * @returns the delay before the next pull; undefined to wait for buffer space
   */
  const pullOnce = async (): Promise<number | undefined> => {
    const waiters = emptinessWaiters.splice(0);
    hurry = new AbortController();
    if (waiters.length > 0) hurry.abort();
    const answer = (isEmpty: boolean) => {
      for (const resolveWaiter of waiters) resolveWaiter(isEmpty);
    };
    const room = inflow.room();
    if (room === 0) {
      answer(true); // a full buffer counts as empty, since nothing can be fetched
      return undefined;
    }
    try {
      const arrivals = await source.pull(room, signal, hurry.signal);
      failures = 0;
      inflow.worked();
      if (arrivals.length > 0) inflow.push(arrivals);
      answer(arrivals.length === 0);
      return arrivals.length > 0 ? 0 : source.idleMs;
    } catch (error) {
      answer(false);
      if (signal.aborted) return 0;
      inflow.failed(error);
      failures += 1;
      return exponentialDelayMs(SOURCE_BACKOFF, failures);
    }
  };

  const loop = async (): Promise<void> => {
    while (!signal.aborted) {
      const changed = inflow.changed();
      currentPull = pullOnce();
      const waitMs = await currentPull;
      if (emptinessWaiters.length > 0) continue;
      if (waitMs !== undefined) await wait(waitMs);
      else await Promise.race([changed, wait(FULL_POLL_INTERVAL_MS)]);
      endWait?.(); // otherwise each wait for buffer space would leak a timer
    }
    for (const resolveWaiter of emptinessWaiters.splice(0)) resolveWaiter(true);
  };
  const looping = loop();

  return {
    leaseMs: source.leaseMs,
    ...(source.renew === undefined ? {} : { renew: source.renew }),
    async fetched() {
      hurry.abort();
      await currentPull;
    },
    isEmpty: () =>
      new Promise((resolve) => {
        if (signal.aborted) return resolve(true);
        emptinessWaiters.push(resolve);
        hurry.abort();
        endWait?.();
      }),
    async pause() {
      stopped.abort();
      endWait?.();
      await looping;
    },
    async close() {
      stopped.abort();
      endWait?.();
      await looping;
      await source.close();
    },
  };
}
