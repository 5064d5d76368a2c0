import type { BatchResult, Logger } from "@sagascope/core";

/** The minimum time between log lines, because an outage can cause thousands of dead letters per second. */
const QUIET_MS = 10_000;

/**
 * Logs the dead letters that steps, calls and relays commit: the first at once, then one line per consumer and reason
 * every ten seconds. A line names the event type if all that it counts have the same. It has no subject, payload or error
 * text, which may be sensitive.
 */
export function logDeadLetters(logger: Pick<Logger, "warn">): (result: BatchResult) => void {
  const lines = new Map<
    string,
    { count: number; consumer: string; reason: string; eventType?: string }
  >();
  let isQuiet = false;

  const flush = (): void => {
    isQuiet = lines.size > 0;
    if (!isQuiet) return;
    for (const line of lines.values())
      logger.warn("work was dead-lettered; see 'sagascope dlq groups'", line);
    lines.clear();
    setTimeout(flush, QUIET_MS).unref();
  };

  return (result) => {
    if (result.kind !== "committed") return;
    for (const { consumer, reason, eventType } of result.plan.commit?.deadLetters ?? []) {
      const key = `${reason} ${consumer}`;
      const line = lines.get(key) ?? { count: 0, consumer, reason, eventType };
      line.count += 1;
      if (line.eventType !== eventType) line.eventType = undefined;
      lines.set(key, line);
    }
    if (!isQuiet) flush();
  };
}
