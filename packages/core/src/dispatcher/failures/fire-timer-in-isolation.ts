import type { LaneStore } from "../../ports/engine-store.ts";
import type { TimerRecord } from "../../ports/records.ts";

/**
 * Fire a timer in isolation. Its attempt count is incremented beforehand and decremented afterwards, so the attempt
 * stays counted only if the worker crashes.
 */
export async function fireTimerInIsolation(
  store: Pick<LaneStore, "countTimerTry">,
  timer: TimerRecord,
  fire: () => Promise<void>,
): Promise<void> {
  await store.countTimerTry(timer, "begins");
  try {
    await fire();
  } finally {
    // If the store is down, the attempt stays counted. It would take several such outages to dead-letter the timer
    // wrongly.
    await store.countTimerTry(timer, "is over").catch(() => undefined);
  }
}
