import { createChangeSignal } from "../../kernel/change-signal.ts";
import type { Timers } from "../../kernel/clock.ts";

/** A wait that may end early. */
export interface Pause {
  /** Wait for `ms` or until `wake` is called. If `wake` was called since the last wait, this wait ends immediately. */
  wait(ms: number): Promise<void>;
  wake(): void;
}

export function createPause(timers: Timers): Pause {
  const signal = createChangeSignal();
  return {
    async wait(ms) {
      const cancel = timers.after(ms, signal.raise);
      await signal.wait();
      cancel();
    },
    wake: signal.raise,
  };
}
