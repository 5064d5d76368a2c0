import { toBase64 } from "./base64.ts";
import { InvalidJsonError, SagascopeError } from "./errors.ts";
import type { JsonObject, JsonValue } from "./json.ts";
import { isJsonObject, MAX_JSON_DEPTH } from "./json.ts";
import { warnIfLossy } from "./lost-values.ts";
import { isBytes, isError, isMap, isSet } from "./realm.ts";
import { isCachedResult } from "./result-texts.ts";

/**
 * Convert any value to deeply frozen JSON that shares nothing with `value`.
 *
 * Non-JSON values are serialized: `bigint` to its digits, `Date` to ISO 8601, bytes to base64, and an object with
 * `toJSON` to that method's result. `undefined` and functions are omitted from objects and become `null` in arrays. An
 * `Error` becomes `{ name, message }`, and `-0` becomes `0`.
 *
 * @param maxDepth maximum nesting depth; the root has depth 0
 * @throws {InvalidJsonError} if a part is too deep or cyclic, `NaN`, infinite, a Map, Set or symbol, or cannot be read
 */
export function toJsonValue(value: unknown, maxDepth: number = MAX_JSON_DEPTH): JsonValue {
  return copySafely(value, maxDepth) ?? null;
}

/**
 * {@link toJsonValue} for a user's value. It warns of each class whose data the copy lacks.
 *
 * @param place the value's name in that warning
 */
export function toStoredJson(
  value: unknown,
  place: string,
  maxDepth: number = MAX_JSON_DEPTH,
): JsonValue {
  return copySafely(value, maxDepth, place) ?? null;
}

/**
 * {@link toJsonValue} with structural sharing: properties that are identical to those of `known` are reused rather than
 * copied. So are those of its properties, because a saga's step replaces `results` but keeps the earlier entries. An
 * unchanged copy of a long result is replaced by the original, whose text is cached.
 *
 * @param known deeply frozen JSON, as returned by {@link toJsonValue}
 * @throws {InvalidJsonError} as {@link toJsonValue} does
 */
export function shareJson(value: object, known: JsonObject): JsonObject {
  try {
    return isPlain(value) ? shareProperties(value, known, 1) : (toJsonValue(value) as JsonObject);
  } catch (error) {
    throw asUnreadable(error);
  }
}

function shareProperties(
  value: object,
  known: JsonObject,
  depth: 1 | 2,
  place?: string,
): JsonObject {
  // A spread keeps the object's fast layout, which it loses if dozens of keys are added one by one.
  const copy: Record<string, JsonValue> = { ...value };
  for (const key of Object.keys(copy)) {
    const part: unknown = copy[key];
    const earlier = Object.hasOwn(known, key) ? known[key] : undefined;
    const json = part === earlier ? earlier : sharePart(part, earlier, depth, place ?? key);
    if (json === undefined) delete copy[key];
    else if (!Object.is(json, part)) setProperty(copy, key, json);
  }
  return Object.freeze(copy);
}

function sharePart(
  part: unknown,
  earlier: JsonValue | undefined,
  depth: 1 | 2,
  place: string,
): JsonValue | undefined {
  if (depth === 1 && isJsonObject(earlier) && isPlain(part))
    return shareProperties(part, earlier, 2, place);
  if (depth === 2 && isCachedResult(part)) return part;
  if (depth === 2 && isCachedResult(earlier) && isCopyOf(earlier, part)) return earlier;
  return copySafely(part, MAX_JSON_DEPTH - depth, place);
}

/** Whether a value is plain data with the same JSON. Logic gets copies of a saga's results, and hardly ever changes one. */
function isCopyOf(json: JsonValue | undefined, value: unknown): boolean {
  if (typeof json !== "object" || json === null) return json === value;
  if (Array.isArray(json))
    return (
      Array.isArray(value) &&
      value.length === json.length &&
      json.every((item, at) => isCopyOf(item, value[at]))
    );
  if (!isPlain(value)) return false;
  const [keys, own] = [Object.keys(json), Object.keys(value)];
  return (
    keys.length === own.length &&
    keys.every(
      (key, at) =>
        key === own[at] && isCopyOf((json as JsonObject)[key], (value as JsonObject)[key]),
    )
  );
}

function isPlain(value: unknown): value is object {
  const isObject = typeof value === "object" && value !== null;
  return isObject && Object.getPrototypeOf(value) === Object.prototype && !("toJSON" in value);
}

function copySafely(value: unknown, maxDepth: number, place?: string): JsonValue | undefined {
  try {
    return copyPart(value, maxDepth, place);
  } catch (error) {
    throw asUnreadable(error);
  }
}

function asUnreadable(error: unknown): SagascopeError {
  if (error instanceof SagascopeError) return error;
  return new InvalidJsonError("value", "the value cannot be read", { cause: error });
}

/** A mutable deep copy, for passing JSON to user or third-party code. */
export function cloneJson<T extends JsonValue>(value: T): T {
  if (typeof value !== "object" || value === null) return value;
  if (Array.isArray(value)) return value.map(cloneJson) as unknown as T;
  const copy: Record<string, JsonValue> = { ...(value as JsonObject) };
  for (const key of Object.keys(copy)) {
    const part = copy[key] as JsonValue;
    if (typeof part === "object") copy[key] = cloneJson(part);
  }
  return copy as unknown as T;
}

/**
 * `depthLeft` bounds the recursion, also on cycles. Returns `undefined` for a value with no JSON form, which arrays and
 * objects handle differently.
 */
function copyPart(value: unknown, depthLeft: number, place?: string): JsonValue | undefined {
  if (depthLeft < 0) throw new InvalidJsonError("depth", "the value is nested too deeply");
  switch (typeof value) {
    case "string":
    case "boolean":
      return value;
    case "number":
      return finite(value);
    case "bigint":
      return value.toString();
    case "object":
      return value === null ? null : copyObject(value, depthLeft, place);
    case "symbol":
      throw new InvalidJsonError("value", "a symbol cannot be written as JSON");
    default:
      return undefined;
  }
}

function copyObject(value: object, depthLeft: number, place?: string): JsonValue | undefined {
  if (isPlain(value) && !Array.isArray(value)) return copyProperties(value, depthLeft, place);
  if (isBytes(value)) return toBase64(value);
  if ("toJSON" in value && typeof value.toJSON === "function") {
    return copyPart(value.toJSON(), depthLeft - 1, place);
  }
  if (isError(value)) return Object.freeze({ name: value.name, message: value.message });
  if (isMap(value) || isSet(value)) {
    throw new InvalidJsonError("value", "a Map or Set cannot be written as JSON");
  }
  if (Array.isArray(value)) {
    return Object.freeze([...value].map((part) => copyPart(part, depthLeft - 1, place) ?? null));
  }
  if (place !== undefined) warnIfLossy(value, place);
  return copyProperties(value, depthLeft, place);
}

function copyProperties(value: object, depthLeft: number, place?: string): JsonObject {
  const copy: Record<string, JsonValue> = {};
  for (const key of Object.keys(value)) {
    const part = copyPart((value as Record<string, unknown>)[key], depthLeft - 1, place);
    if (part !== undefined) setProperty(copy, key, part);
  }
  return Object.freeze(copy);
}

/** Set an own property. Plain assignment to `__proto__` would change the prototype instead. */
export function setProperty(
  object: Record<string, JsonValue>,
  key: string,
  value: JsonValue,
): void {
  if (key !== "__proto__") object[key] = value;
  else
    Object.defineProperty(object, key, {
      value,
      enumerable: true,
      writable: true,
      configurable: true,
    });
}

function finite(value: number): number {
  if (!Number.isFinite(value)) {
    throw new InvalidJsonError("number", `${value} cannot be written as JSON`);
  }
  return value === 0 ? 0 : value;
}
