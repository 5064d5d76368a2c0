import { isJsonObject, type JsonObject, type JsonValue } from "../kernel/json.ts";
import { isError } from "../kernel/realm.ts";
import { storable } from "./capture.ts";
import type { ErrorRecord } from "./letter.ts";

const FIELDS_MAX = 10;
const CHARACTERS_MAX = 200;
const IDENTIFIER = /^[a-z]\w{0,39}$/i;

/** Properties that an error record already has, or that only instruct the engine. */
const RESERVED: ReadonlySet<string> = new Set([
  ...["name", "message", "code", "stack", "cause"],
  ...["fault", "nonRetryable", "outcomeUnknown", "retryAfterMs"],
]);

/**
 * An error's own short values, such as `status` or `requestId`, masked; undefined if it has none. Objects and long
 * texts are left out, because HTTP clients attach whole requests with their credentials. No getter is run.
 */
export function errorFieldsOf(
  error: unknown,
  redact: (fields: JsonObject) => JsonValue,
  scrub: (text: string) => string,
): JsonObject | undefined {
  const own = ownValuesOf(error)
    .filter(([key, value]) => IDENTIFIER.test(key) && !RESERVED.has(key) && isShort(value))
    .slice(0, FIELDS_MAX)
    .map(([key, value]) => {
      const text = storable(scrub(String(value)));
      return [key, text === String(value) ? value : text];
    });
  const fields = own.length === 0 ? undefined : redact(Object.fromEntries(own));
  return isJsonObject(fields) ? fields : undefined;
}

function ownValuesOf(error: unknown): readonly (readonly [string, unknown])[] {
  try {
    const keys = isError(error) ? Object.keys(error) : [];
    return keys.map((key) => [key, Object.getOwnPropertyDescriptor(error, key)?.value]);
  } catch {
    return []; // A proxy threw. The failure must still be recorded.
  }
}

function isShort(value: unknown): boolean {
  if (typeof value === "string") return value.length <= CHARACTERS_MAX;
  return typeof value === "boolean" || Number.isFinite(value);
}

/** Whether a call's stored error comes from the transition on its result. */
export function isAfterSuccess(
  error: Pick<ErrorRecord, "fields" | "isAfterSuccess"> | undefined,
): boolean {
  if (error?.isAfterSuccess) return true;
  // Before 0.7, only the fields of a `StepFailedError` said so.
  const { machineId, event } = error?.fields ?? {};
  return machineId !== undefined && typeof event === "string" && event.startsWith("done.invoke.");
}

/** Whether a call's stored error shows that the call returned a result. */
export function provesSuccess(error: ErrorRecord): boolean {
  return error.code === "UNSTORABLE_RESULT" || isAfterSuccess(error);
}
