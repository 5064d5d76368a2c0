import type { Logger } from "../kernel/logger.ts";
import { laneOf, type Work } from "./batches/work.ts";

const REPEAT_AFTER_MS = 60_000;
/** A reason may quote an error, so their number has no natural bound. */
export const REASONS_MAX = 1_000;

/** Logs why work is held: each reason at once and then at most once per minute, with the lane that met it as an example. */
export function createHeldWorkLog(
  logger: Logger,
  nowMs: () => number,
): (work: Work, why: string) => void {
  const loggedAtMs = new Map<string, number>(); // least recently logged first
  return (work, why) => {
    const lastMs = loggedAtMs.get(why);
    if (lastMs !== undefined && nowMs() - lastMs < REPEAT_AFTER_MS) return;
    loggedAtMs.delete(why);
    loggedAtMs.set(why, nowMs());
    const [oldest = why] = loggedAtMs.keys();
    if (loggedAtMs.size > REASONS_MAX) loggedAtMs.delete(oldest);
    logger.warn("work is held", { lane: laneOf(work), why });
  };
}
