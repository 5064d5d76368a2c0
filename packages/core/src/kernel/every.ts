import type { Logger } from "./logger.ts";

/** A periodic task whose runs never overlap. */
export interface PeriodicTask {
  start(): void;
  /** Schedule no more runs, and resolve once the current run has finished. Idempotent. */
  stop(): Promise<void>;
  /** Schedule the next run `delayMs` from now, unless it is already due sooner. */
  runIn(delayMs: number): void;
}

/**
 * Run a task periodically, measuring the interval from the end of each run. A failure is logged and does not affect the
 * schedule.
 */
export function every(
  intervalMs: number,
  task: () => Promise<void>,
  logger: Logger,
  failure: string,
): PeriodicTask {
  let timer: NodeJS.Timeout | undefined;
  let dueAtMs = Number.POSITIVE_INFINITY;
  let running = false;
  let currentRun: Promise<void> = Promise.resolve();
  let stopped = true;

  const schedule = (delayMs: number) => {
    const atMs = performance.now() + delayMs;
    if (stopped || running || atMs >= dueAtMs) return;
    clearTimeout(timer);
    dueAtMs = atMs;
    timer = setTimeout(() => {
      currentRun = run();
    }, delayMs);
    timer.unref();
  };

  const requestedDelays: number[] = []; // delays passed to runIn() during a run

  const run = async () => {
    running = true;
    dueAtMs = Number.POSITIVE_INFINITY;
    try {
      await task();
    } catch (error) {
      logger.warn(failure, { error });
    } finally {
      running = false;
      schedule(Math.min(intervalMs, ...requestedDelays.splice(0)));
    }
  };

  return {
    start() {
      stopped = false;
      schedule(intervalMs);
    },
    async stop() {
      stopped = true;
      clearTimeout(timer);
      await currentRun;
    },
    runIn(delayMs) {
      if (running) requestedDelays.push(delayMs);
      else schedule(delayMs);
    },
  };
}
