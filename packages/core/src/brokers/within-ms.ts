import type { Timers } from "../kernel/clock.ts";

/** Wait for `work` or for `ms`, whichever ends first. Rejects if `work` rejects in time. */
export async function withinMs(work: Promise<unknown>, ms: number, timers: Timers): Promise<void> {
  let cancel: (() => void) | undefined;
  const over = new Promise<void>((resolve) => {
    cancel = timers.after(ms, resolve);
  });
  await Promise.race([work, over]);
  cancel?.();
}
