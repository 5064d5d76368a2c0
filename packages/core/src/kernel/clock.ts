/** The source of the current time, injected so that code does not read the system clock directly. */
export interface Clock {
  now(): Date;
}

/** Cancels a timer; does nothing once the timer has run or was cancelled. */
export type CancelTimer = () => void;

/** Schedules callbacks, injected so that code does not call `setTimeout` directly. */
export interface Timers {
  /** Run `run` once, `delayMs` milliseconds from now. */
  after(delayMs: number, run: () => void): CancelTimer;
}

/** The local system clock. Time-based decisions that span processes use the database's clock instead. */
export const systemClock: Clock = { now: () => new Date() };

/** The longest delay that `setTimeout` supports, about 25 days. It fires immediately for longer delays. */
const DELAY_MAX_MS = 2 ** 31 - 1;

/** Timers backed by `setTimeout`. They do not keep the process alive. */
export const systemTimers: Timers = {
  after(delayMs, run) {
    let timer: ReturnType<typeof setTimeout>;
    const wait = (leftMs: number): void => {
      const next = leftMs > DELAY_MAX_MS ? () => wait(leftMs - DELAY_MAX_MS) : run;
      timer = setTimeout(next, Math.min(leftMs, DELAY_MAX_MS));
      timer.unref();
    };
    wait(delayMs);
    return () => clearTimeout(timer);
  },
};
