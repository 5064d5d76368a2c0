import type { ErrorRecord } from "../../dead-letters/letter.ts";

const RECORDED_FIELDS: readonly PropertyKey[] = [
  "name",
  "message",
  "code",
  "cause",
  "retryAfterMs",
];
const MASK = "***";

/** An error with what was recorded of the one that a service threw. Its class and its other fields are lost. */
export function errorFrom({
  name,
  message,
  code,
  retryAfterMs,
  causes = [],
}: Pick<ErrorRecord, "name" | "message" | "code" | "retryAfterMs" | "causes">): Error {
  const [cause, ...rest] = causes;
  const error = new Error(message, cause && { cause: errorFrom({ ...cause, causes: rest }) });
  if (name !== error.name) error.name = name;
  if (retryAfterMs !== undefined) Object.assign(error, { retryAfterMs });
  // Codes are recorded as text.
  const isNumber = code !== undefined && String(Number(code)) === code;
  return code === undefined
    ? error
    : Object.assign(error, { code: isNumber ? Number(code) : code });
}

/** Whether code that is given this error reads a part of it that was not recorded, or was masked. */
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
    // What was read before it threw still counts.
  }
  return hasRead;
}
