import type { ErrorRecord } from "../dead-letters/letter.ts";
import { createLogThrottle } from "../kernel/log-throttle.ts";
import type { Logger } from "../kernel/logger.ts";
import type { EffectRecord } from "../ports/records.ts";

/** Logs a failed attempt. The record is already masked. */
export type FailedCallLog = (effect: EffectRecord, error: ErrorRecord) => void;

/** Logs each kind of error of each service at once and then at most once per minute, with the number of lines left out. */
export function createFailedCallLog(logger: Logger, nowMs: () => number): FailedCallLog {
  const throttle = createLogThrottle(nowMs);
  return ({ machineId, subject, src, call }, { at: _at, source: _source, attempt, ...error }) => {
    const origin = error.stack?.split("\n", 1)[0];
    const suppressed = throttle([machineId, src, error.name, error.code, origin].join("\0"));
    if (suppressed === undefined) return;
    logger.warn("service call failed", {
      machineId,
      subject,
      service: src,
      attempt: attempt + (call.earlierAttempts ?? 0),
      error,
      ...(suppressed === 0 ? {} : { suppressed }),
    });
  };
}
