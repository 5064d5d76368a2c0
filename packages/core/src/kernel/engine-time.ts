import type { Clock } from "./clock.ts";

/**
 * The current step's time is stored on the global object, because a project and its worker may each load their own copy
 * of this module.
 */
const STEP_TIME = Symbol.for("sagascope.stepTime");
const shared = globalThis as { [STEP_TIME]?: { ms: number | undefined; reads?: number } };
shared[STEP_TIME] ??= { ms: undefined };
const current = shared[STEP_TIME];

/**
 * The engine's time in milliseconds since 1970: use it instead of `Date.now()` in guards, assigns and delays. It has one value
 * throughout a step, follows a simulated clock, and is recorded in the history, so that a repeated step gives the same result.
 * Outside a step, as in a service, it is `Date.now()`.
 */
export function engineNow(): number {
  current.reads = engineTimeReads() + 1;
  return current.ms ?? Date.now();
}

/** The number of calls to `engineNow()` so far. `verify` uses it to detect guards that depend on the time. */
export function engineTimeReads(): number {
  return current.reads ?? 0;
}

/**
 * Run synchronous code with `engineNow()` fixed at `time`. If calls are nested, the outermost time applies, so that a
 * step sees a single time.
 */
export function atEngineTime<Result>(time: number | Clock, run: () => Result): Result {
  if (current.ms !== undefined) return run();
  current.ms = typeof time === "number" ? time : time.now().getTime();
  try {
    return run();
  } finally {
    current.ms = undefined;
  }
}
