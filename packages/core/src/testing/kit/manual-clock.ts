import type { CancelTimer, Clock, Timers } from "../../kernel/clock.ts";

/** A clock that moves only when the test advances it. */
export interface ManualClock extends Clock, Timers {
  /** Move forward, running each timer that becomes due, in order and at its due time. */
  advance(ms: number): void;
  /** Jump forwards or backwards to a time without running timers. They keep their remaining delay. */
  set(at: Date): void;
  /** The number of pending timers. */
  waitingTimers(): number;
  /** When the next timer is due; undefined if there is none. */
  nextDueAt(): Date | undefined;
}

interface Timer {
  dueMs: number;
  readonly run: () => void;
}

/** Create a clock that is stopped at `start`. */
export function manualClock(start: Date = new Date("2026-01-01T00:00:00.000Z")): ManualClock {
  let nowMs = start.getTime();
  const timers = new Set<Timer>();

  const nextDue = (untilMs: number): Timer | undefined =>
    [...timers].filter(({ dueMs }) => dueMs <= untilMs).sort((a, b) => a.dueMs - b.dueMs)[0];

  return {
    now: () => new Date(nowMs),
    after(delayMs, run): CancelTimer {
      const timer: Timer = { dueMs: nowMs + Math.max(0, delayMs), run };
      timers.add(timer);
      return () => timers.delete(timer);
    },
    advance(ms) {
      const untilMs = nowMs + ms;
      for (let timer = nextDue(untilMs); timer !== undefined; timer = nextDue(untilMs)) {
        timers.delete(timer);
        nowMs = Math.max(nowMs, timer.dueMs);
        timer.run();
      }
      nowMs = untilMs;
    },
    set(at) {
      const shiftMs = at.getTime() - nowMs;
      for (const timer of timers) timer.dueMs += shiftMs;
      nowMs = at.getTime();
    },
    waitingTimers: () => timers.size,
    nextDueAt() {
      const next = nextDue(Number.POSITIVE_INFINITY);
      return next === undefined ? undefined : new Date(next.dueMs);
    },
  };
}
