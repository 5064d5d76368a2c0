import type { ScheduleStore } from "../../ports/schedule-store.ts";

const BATCH = 500;
/** The largest batch used to scan past due events that are locked by another transaction. */
const SCAN_MAX = 32_000;

/**
 * Publish all due scheduled events, in batches.
 *
 * @returns the time until the next one is due; undefined if none is known
 */
export async function promoteScheduled(schedule: ScheduleStore): Promise<number | undefined> {
  let limit = BATCH;
  for (;;) {
    const { promoted, held, nextDueInMs } = await schedule.promoteDue(limit);
    if (promoted === 0 && held >= limit && limit < SCAN_MAX) limit *= 4;
    else if (nextDueInMs !== 0) return nextDueInMs;
  }
}
