import { StoreUnavailableError } from "../../kernel/errors.ts";
import type { Logger } from "../../kernel/logger.ts";
import type { LaneStore } from "../../ports/engine-store.ts";

/**
 * How long a failed operation may go without a retry before it counts as abandoned. Operations that are still needed
 * are retried twice per second.
 */
const ABANDONED_MS = 5_000;

/** Observes the store operations that a worker needs in order to make progress. */
export interface StoreWatch {
  /** The wrapped store, whose operations are observed. */
  readonly lanes: LaneStore;
  /** Observe an operation that does not go through `lanes`, under the given kind. */
  track<Result>(kind: string, operation: Promise<Result>): Promise<Result>;
  isUnavailable(): boolean;
  /** The kind of operation that has been pending, or has failed continuously, for the longest time. */
  oldestOperation(): { readonly kind: string; readonly ageMs: number } | undefined;
}

/**
 * Watch a store, and log the start and the end of each outage once. Each kind of operation is tracked separately,
 * because reads still succeed while a lock or a full disk blocks every commit.
 *
 * @param system - the store's name in the log
 */
export function watchStore(
  lanes: LaneStore,
  system: string,
  logger: Logger,
  nowMs = () => performance.now(),
): StoreWatch {
  const pending = new Set<{ readonly kind: string; readonly sinceMs: number }>();
  const failing = new Map<string, { readonly sinceMs: number; readonly lastMs: number }>();
  let outageSinceMs = 0;

  const failed = (kind: string, sinceMs: number, error: unknown): void => {
    if (failing.size === 0) {
      outageSinceMs = sinceMs;
      logger.error(`${system} outage started; work is retried without using attempts`, { error });
    }
    failing.set(kind, { sinceMs: failing.get(kind)?.sinceMs ?? sinceMs, lastMs: nowMs() });
  };

  const answered = (kind: string): void => {
    if (failing.size === 0) return;
    failing.delete(kind);
    for (const [other, { lastMs }] of failing) {
      const isRetried = [...pending].some((call) => call.kind === other);
      if (!isRetried && nowMs() - lastMs > ABANDONED_MS) failing.delete(other);
    }
    if (failing.size > 0) return;
    logger.info(`${system} outage ended`, { durationMs: Math.round(nowMs() - outageSinceMs) });
  };

  const track: StoreWatch["track"] = (kind, operation) => {
    const call = { kind, sinceMs: nowMs() };
    pending.add(call);
    operation.then(
      () => {
        pending.delete(call);
        answered(kind);
      },
      (error: unknown) => {
        pending.delete(call);
        if (error instanceof StoreUnavailableError) failed(kind, call.sinceMs, error);
        else answered(kind);
      },
    );
    return operation;
  };

  return {
    track,
    lanes: {
      ...lanes,
      // Counted as a read, because a failure lasts until the next success of its kind, and no other large event may come.
      readEnvelopes: (...request) => track("read", lanes.readEnvelopes(...request)),
      readDeliveries: (request) => track("read", lanes.readDeliveries(request)),
      holdDeliveries: (ids, alone) => track("claim", lanes.holdDeliveries(ids, alone)),
      load: (...request) => track("load", lanes.load(...request)),
      commit: (commits) => track("commit", lanes.commit(commits)),
      dueTimers: (...request) => track("timers", lanes.dueTimers(...request)),
      countTimerTry: (timer, change) => track("timer attempt", lanes.countTimerTry(timer, change)),
    },
    isUnavailable: () => failing.size > 0,
    oldestOperation: () =>
      [...pending, ...[...failing].map(([kind, { sinceMs }]) => ({ kind, sinceMs }))]
        .map(({ kind, sinceMs }) => ({ kind, ageMs: nowMs() - sinceMs }))
        .sort((one, other) => other.ageMs - one.ageMs)[0],
  };
}
