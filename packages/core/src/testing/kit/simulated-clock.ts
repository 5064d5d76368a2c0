import { isDate } from "../../kernel/realm.ts";
import type { Sleepers } from "../../runtime/single-runs/run-once.ts";
import { type ManualClock, manualClock } from "./manual-clock.ts";

/** A clock for testing slow services. Services sleep on the clock, which moves only when the test advances it. */
export interface SimulatedClock extends ManualClock, Sleepers {
  /**
   * Wait for simulated time to pass. The engine's run does not wait for a sleeping service, which resumes when the
   * clock advances.
   *
   * @param signal - the call's signal; aborting it ends the sleep
   * @throws the signal's reason, once it aborts
   */
  sleep(ms: number, signal?: AbortSignal): Promise<void>;
}

/**
 * Create a simulated clock that is stopped at `start`, or that shares another clock's time. Give each concurrent engine
 * its own clock, so that they do not wait for each other's services.
 */
export function simulatedClock(start?: Date | ManualClock): SimulatedClock {
  const clock = start === undefined || isDate(start) ? manualClock(start) : start;
  const listeners = new Set<() => void>();
  let sleeping = 0;
  return {
    ...clock,
    count: () => sleeping,
    onSleep: (listener) => void listeners.add(listener),
    sleep(ms, signal) {
      if (ms <= 0 && !signal?.aborted) return Promise.resolve();
      return new Promise((resolve, reject) => {
        const wake = (end: () => void) => () => {
          sleeping -= 1;
          cancel();
          signal?.removeEventListener("abort", abort);
          end();
        };
        const abort = wake(() => reject(signal?.reason));
        const cancel = clock.after(ms, wake(resolve));
        sleeping += 1;
        if (signal?.aborted) return abort();
        signal?.addEventListener("abort", abort, { once: true });
        for (const listener of listeners) listener();
      });
    },
  };
}
