import type { ErrorRecord } from "../../dead-letters/letter.ts";
import { RetryAfterError } from "../../kernel/retry-errors.ts";

const RECORDED_FIELDS: readonly PropertyKey[] = [
  "name",
  "message",
  "code",
  "cause",
  "retryAfterMs",
];
const MASK = "***";

/** Rebuild the error that a service threw from its record. Its class and unrecorded fields are lost. */
export function errorFrom({
  name,
  message,
  code,
  retryAfterMs,
  isOutage,
  causes = [],
}: Pick<ErrorRecord, "name" | "message" | "code" | "retryAfterMs" | "isOutage" | "causes">): Error {
  const [cause, ...rest] = causes;
  const options = cause && { cause: errorFrom({ ...cause, causes: rest }) };
  // Restore an outage's delay as a `Retry-After` header, so that it cannot shorten the backoff.
  const error: Error =
    isOutage && retryAfterMs !== undefined
      ? new RetryAfterError(message, { ...options, retryAfter: retryAfterMs / 1_000 })
      : new Error(message, options);
  if (name !== error.name) error.name = name;
  if (retryAfterMs !== undefined) Object.assign(error, { retryAfterMs });
  // Codes are recorded as text, so convert a numeric code back to a number.
  const isNumber = code !== undefined && String(Number(code)) === code;
  return code === undefined
    ? error
    : Object.assign(error, { code: isNumber ? Number(code) : code });
}

/** Whether `use` reads a part of this error that was not recorded, or was masked. */
export function readsUnrecorded(record: ErrorRecord, use: (error: unknown) => unknown): boolean {
  let hasRead = false;
  const note = <Value>(isLost: boolean, value: Value): Value => {
    hasRead ||= isLost;
    return value;
  };
  const isLost = (key: PropertyKey): boolean =>
    !RECORDED_FIELDS.includes(key) || (key === "message" && record.message.includes(MASK));
  const watched = new Proxy(errorFrom(record), {
    get: (error, key) => note(isLost(key), Reflect.get(error, key)),
    has: (error, key) => note(isLost(key), Reflect.has(error, key)),
    ownKeys: (error) => note(true, Reflect.ownKeys(error)),
    getPrototypeOf: (error) => note(true, Reflect.getPrototypeOf(error)),
  });
  try {
    use(watched);
  } catch {
    // Reads made before `use` threw still count.
  }
  return hasRead;
}
