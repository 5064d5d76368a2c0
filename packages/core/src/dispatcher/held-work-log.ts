import { createLogThrottle } from "../kernel/log-throttle.ts";
import type { Logger } from "../kernel/logger.ts";
import { laneOf, type Work } from "./batches/work.ts";

/** Logs why work is held: each reason at once and then at most once per minute, with the lane that met it as an example. */
export function createHeldWorkLog(
  logger: Logger,
  nowMs: () => number,
): (work: Work, why: string) => void {
  const throttle = createLogThrottle(nowMs);
  return (work, why) => {
    if (throttle(why) !== undefined) logger.warn("work is held", { lane: laneOf(work), why });
  };
}
