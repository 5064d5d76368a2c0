import type { Clock, Timers } from "../kernel/clock.ts";
import type { Logger } from "../kernel/logger.ts";
import { classifySendFailure } from "../kernel/send-failure.ts";
import { requestedWaitMs } from "../kernel/send-gate.ts";
import type { FeedSettings } from "../projects/feed-settings.ts";
import type { FeedCycle } from "./feed-cycle.ts";
import { loggableError } from "./feed-letter.ts";
import type { FeedPartition } from "./feed-stores.ts";
import { feedRetryDelayMs } from "./retry-delay.ts";
import type { SinkInUse } from "./sink-in-use.ts";

/**
 * The polling interval while an open transaction delays the numbering of events. Most transactions end within this
 * time.
 */
const HELD_BACK_MS = 50;

/** Runs one partition's cycles for as long as the worker lives. */
export interface FeedWorker {
  start(): void;
  /** Notify the worker of possible new events, so that it polls immediately. Spurious calls are harmless. */
  hint(): void;
  /**
   * Stop after the batch in flight, release the lease and close the sink. At the deadline the batch is abandoned, and
   * redelivered later. Idempotent.
   */
  stop(deadlineMs: number): Promise<void>;
}

export interface FeedWorkerOptions {
  readonly cycle: FeedCycle;
  readonly sink: SinkInUse;
  readonly partition: FeedPartition;
  readonly settings: Pick<
    FeedSettings,
    "pollMs" | "retryMinMs" | "retryMaxMs" | "leaseMs" | "renewMs"
  >;
  readonly clock: Clock;
  readonly timers: Timers;
  readonly logger: Logger;
  /** Whether this worker may request the lease; default always. */
  readonly mayLead?: () => Promise<boolean>;
}

/** The wait before the next cycle, and whether a notification may end it early. */
interface Pause {
  readonly forMs: number;
  readonly isInterruptible: boolean;
}

/**
 * Create a worker that runs cycles in a loop. It waits the poll interval between cycles, or less if events are held
 * back or a notification arrives. Notifications during a cycle cause one more cycle. A standby, or a worker whose cycle
 * failed, ignores notifications.
 */
export function createFeedWorker(options: FeedWorkerOptions): FeedWorker {
  const { cycle, sink, partition, settings, timers, logger } = options;
  let isStopping = false;
  let isNotified = false;
  let failures = 0;
  let endPause: (() => void) | undefined;
  let isPauseInterruptible = false;
  let running: Promise<void> | undefined;

  const runCycle = async (): Promise<Pause> => {
    isNotified = false;
    try {
      if (!((await options.mayLead?.()) ?? true)) {
        await cycle.release();
        return { forMs: settings.pollMs, isInterruptible: false };
      }
      const { outcome, isHeldBack } = await cycle.runOnce();
      failures = 0;
      const forMs = isHeldBack ? Math.min(HELD_BACK_MS, settings.pollMs) : settings.pollMs;
      return { forMs, isInterruptible: outcome === "completed" };
    } catch (error) {
      failures += 1;
      if (!isStopping)
        logger.error("a feed's cycle failed", {
          ...partition,
          failures,
          error: loggableError(error),
        });
      const requestedMs = requestedWaitMs(classifySendFailure(error, options.clock.now()));
      await waitAsLeader(requestedMs);
      await cycle.release(); // release before the backoff, since another worker may succeed
      const backoffMs = feedRetryDelayMs(failures, settings.retryMinMs, settings.retryMaxMs);
      return { forMs: Math.max(0, backoffMs - requestedMs), isInterruptible: false };
    }
  };

  /** Wait while keeping the lease, so that other workers do not call a sink that asked for a pause. */
  const waitAsLeader = async (waitMs: number): Promise<void> => {
    const stepMs = (settings.leaseMs - settings.renewMs) / 2;
    for (let leftMs = waitMs; leftMs > 0 && !isStopping; leftMs -= stepMs) {
      await cycle.keepLease().catch((error: unknown) => {
        logger.warn("a feed's lease could not be renewed", { ...partition, error });
      });
      await pause({ forMs: Math.min(leftMs, stepMs), isInterruptible: false });
    }
  };

  const pause = ({ forMs, isInterruptible }: Pause): Promise<void> => {
    if (isStopping || forMs === 0 || (isInterruptible && isNotified)) return Promise.resolve();
    return new Promise((resolve) => {
      const cancel = timers.after(forMs, () => endPause?.());
      isPauseInterruptible = isInterruptible;
      endPause = () => {
        cancel();
        endPause = undefined;
        resolve();
      };
    });
  };

  const loop = async (): Promise<void> => {
    while (!isStopping) await pause(await runCycle());
    await cycle.release();
    await sink.close().catch((error: unknown) => {
      logger.warn("a feed's sink could not be closed", { ...partition, error });
    });
  };

  return {
    start() {
      running ??= loop();
    },
    hint() {
      isNotified = true;
      if (isPauseInterruptible) endPause?.();
    },
    async stop(deadlineMs) {
      isStopping = true;
      cycle.stop();
      endPause?.();
      const cancel = timers.after(deadlineMs, () => sink.abort());
      await running;
      cancel();
    },
  };
}
