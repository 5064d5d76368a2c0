import type { ErrorRecord } from "../dead-letters/letter.ts";
import { createLogThrottle } from "../kernel/log-throttle.ts";
import type { LogFields, Logger } from "../kernel/logger.ts";
import { createLossLog, type LossLog } from "../kernel/lost-values.ts";
import type { EffectRecord } from "../ports/records.ts";

const PENDING_PROBLEMS = {
  lookup: "the lookup of a pending call failed, and will be repeated",
  abort: "a pending call could not be aborted",
  data: "the data of a pending call was not stored",
} as const;

/** Logs the problems of service calls. */
export interface CallLog {
  /** @param error - already masked */
  failed(effect: EffectRecord, error: ErrorRecord): void;
  /** A refusal is retried, or pauses its saga. Logged only once per service. */
  unmarkedRefusal(effect: EffectRecord): void;
  readonly lostValue: LossLog;
  foundNoResult(effect: EffectRecord): void;
  /** A part of the code of a pending call has failed. The call stays pending, so the error is stored nowhere else. */
  stillPending(effect: EffectRecord, part: "lookup" | "abort" | "data", error: ErrorRecord): void;
}

/**
 * Logs each kind of problem per service immediately and then at most once per minute, with the number of suppressed
 * lines.
 */
export function createCallLog(logger: Logger, nowMs: () => number): CallLog {
  const throttle = createLogThrottle(nowMs);
  const unmarked = new Set<string>();
  const warn = (effect: EffectRecord, message: string, kind: string, fields?: LogFields): void => {
    const { machineId, subject, src, attempts, call } = effect;
    const suppressed = throttle([machineId, src, kind].join("\0"));
    if (suppressed === undefined) return;
    const attempt = attempts + (call.earlierAttempts ?? 0);
    const left = suppressed === 0 ? {} : { suppressed };
    logger.warn(message, { machineId, subject, service: src, attempt, ...fields, ...left });
  };
  return {
    failed(effect, { name, message, code, causes, stack, refusal }) {
      const line =
        code === "UNSTORABLE_RESULT"
          ? "a service's result cannot be stored"
          : "service call failed";
      const kind = [name, code, refusal, stack?.split("\n", 1)[0]].join("\0");
      warn(effect, line, kind, { error: { name, message, code, causes, stack } });
    },
    unmarkedRefusal(effect) {
      const service = `${effect.machineId}\0${effect.src}`;
      if (unmarked.has(service)) return;
      unmarked.add(service);
      const line =
        "a service refused a call, but its error is treated like an outage; throw NonRetryableError for a refusal";
      warn(effect, line, "unmarked");
    },
    stillPending: (effect, part, { name, message, code, causes, stack }) =>
      warn(effect, PENDING_PROBLEMS[part], part, { error: { name, message, code, causes, stack } }),
    lostValue: createLossLog(logger),
    foundNoResult: (effect) =>
      warn(
        effect,
        "a lookup found a call applied but gave no result, so the step's result is null; return what invoke returns as result, even if that is undefined",
        "result",
      ),
  };
}
