import type { BatchResult, Logger } from "@sagascope/core";

/** The minimum time between log lines, because an outage can cause thousands of dead letters per second. */
const QUIET_MS = 10_000;

/**
 * Logs the dead letters that steps, calls and relays commit: the first at once, then one line with a count every ten seconds. A line
 * has no subject, payload or error text, which may be sensitive.
 */
export function logDeadLetters(logger: Pick<Logger, "warn">): (result: BatchResult) => void {
  let count = 0;
  let latest: object = {};
  let isQuiet = false;

  const flush = (): void => {
    isQuiet = count > 0;
    if (!isQuiet) return;
    logger.warn("work was dead-lettered; see 'sagascope dlq groups'", { count, ...latest });
    count = 0;
    setTimeout(flush, QUIET_MS).unref();
  };

  return (result) => {
    if (result.kind !== "committed") return;
    for (const { consumer, reason, eventType } of result.plan.commit?.deadLetters ?? []) {
      count += 1;
      latest = { consumer, reason, eventType };
    }
    if (!isQuiet) flush();
  };
}
