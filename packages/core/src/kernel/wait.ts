import type { Timers } from "./clock.ts";

export interface SleepOptions {
  /** Ends the wait early. */
  readonly signal?: AbortSignal;
  /** Whether the wait keeps the process alive; default true. */
  readonly ref?: boolean;
}

/** Wait for `ms` milliseconds, or until the signal is aborted. Unlike `node:timers/promises`, it never rejects. */
export function sleep(ms: number, { signal, ref = true }: SleepOptions = {}): Promise<void> {
  return new Promise((resolve) => {
    if (signal?.aborted) return resolve();
    const end = (): void => {
      clearTimeout(timer);
      signal?.removeEventListener("abort", end);
      resolve();
    };
    const timer = setTimeout(end, ms);
    if (!ref) timer.unref();
    signal?.addEventListener("abort", end);
  });
}

const REFERENCED_TIMERS: Timers = {
  after(delayMs, run) {
    const timer = setTimeout(run, delayMs);
    return () => clearTimeout(timer);
  },
};

/**
 * Wait for a task, but no longer than `ms` milliseconds. A task that takes longer keeps running, and its outcome is
 * ignored.
 *
 * @param timers - by default, a timer that keeps the process alive
 * @returns the task's result, or undefined if the time ran out
 * @throws the task's error, if it fails before the timeout
 */
export async function waitAtMost<Result>(
  ms: number,
  task: Promise<Result> | undefined,
  timers: Timers = REFERENCED_TIMERS,
): Promise<Result | undefined> {
  let cancel: (() => void) | undefined;
  const timeout = new Promise<undefined>((resolve) => {
    cancel = timers.after(ms, () => resolve(undefined));
  });
  try {
    return await Promise.race([task, timeout]);
  } finally {
    cancel?.();
  }
}
