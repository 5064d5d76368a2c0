/** Where "now" comes from, for code that must not read the machine's clock itself. */
export interface Clock {
  now(): Date;
}

/** Cancels a timer; does nothing once the timer has run or was cancelled. */
export type CancelTimer = () => void;

/** Runs something later, for code that must not call `setTimeout` itself. */
export interface Timers {
  /** Run `run` once, `delayMs` milliseconds from now. */
  after(delayMs: number, run: () => void): CancelTimer;
}

/** The clock of this machine. What decides by time across processes uses the database's clock instead. */
export const systemClock: Clock = { now: () => new Date() };

/** About 25 days. `setTimeout` fires at once if it is given more. */
const DELAY_MAX_MS = 2 ** 31 - 1;

/** The timers of this process. They do not keep it alive on their own. */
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
