import { toBase64 } from "./base64.ts";
import { InvalidJsonError, SagascopeError } from "./errors.ts";
import type { JsonObject, JsonValue } from "./json.ts";
import { MAX_JSON_DEPTH } from "./json.ts";
import { isBytes, isError, isMap, isSet } from "./realm.ts";

/**
 * Copy any value into JSON: a deeply frozen value that shares nothing with `value`.
 *
 * As on a real wire, what JSON cannot hold becomes text: `bigint` its digits, `Date` ISO 8601, bytes base64, and
 * whatever has a `toJSON` its result. Properties that are `undefined` or functions are left out and are `null` in an
 * array; an `Error` becomes `{ name, message }`. `-0` becomes `0`.
 *
 * @param maxDepth deepest level a value may lie at; `value` itself lies at 0
 * @throws {InvalidJsonError} if something is too deep or cyclic, `NaN`, infinite, a Map, Set or symbol, or cannot be read
 */
export function toJsonValue(value: unknown, maxDepth: number = MAX_JSON_DEPTH): JsonValue {
  return copySafely(value, maxDepth) ?? null;
}

/**
 * As {@link toJsonValue}, of an object that was made from another: properties that are the very same as in `known` are kept
 * and not copied.
 *
 * @param known deeply frozen JSON, as {@link toJsonValue} made it
 * @throws {InvalidJsonError} as {@link toJsonValue} does
 */
export function shareJson(value: object, known: JsonObject): JsonObject {
  if ("toJSON" in value) return toJsonValue(value) as JsonObject;
  const copy: Record<string, JsonValue> = {};
  for (const key of Object.keys(value)) {
    const part = (value as Record<string, unknown>)[key];
    const isKnown = part !== undefined && Object.hasOwn(known, key) && known[key] === part;
    const json = isKnown ? (part as JsonValue) : copySafely(part, MAX_JSON_DEPTH - 1);
    if (json !== undefined) setProperty(copy, key, json);
  }
  return Object.freeze(copy);
}

function copySafely(value: unknown, maxDepth: number): JsonValue | undefined {
  try {
    return copyPart(value, maxDepth);
  } catch (error) {
    if (error instanceof SagascopeError) throw error;
    throw new InvalidJsonError("value", "the value cannot be read", { cause: error });
  }
}

/** A deep copy that may be changed freely, for handing JSON to code that is not ours. */
export function cloneJson<T extends JsonValue>(value: T): T {
  if (typeof value !== "object" || value === null) return value;
  if (Array.isArray(value)) return value.map(cloneJson) as unknown as T;
  const copy: Record<string, JsonValue> = {};
  for (const key of Object.keys(value))
    setProperty(copy, key, cloneJson((value as JsonObject)[key] as JsonValue));
  return copy as unknown as T;
}

/**
 * Recursion ends with `depthLeft`, on cycles too. `undefined` stands for "JSON has no such value", which each container
 * treats its own way.
 */
function copyPart(value: unknown, depthLeft: number): JsonValue | undefined {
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
      return value === null ? null : copyObject(value, depthLeft);
    case "symbol":
      throw new InvalidJsonError("value", "a symbol cannot be written as JSON");
    default:
      return undefined;
  }
}

function copyObject(value: object, depthLeft: number): JsonValue | undefined {
  if (isBytes(value)) return toBase64(value);
  if ("toJSON" in value && typeof value.toJSON === "function") {
    return copyPart(value.toJSON(), depthLeft - 1);
  }
  if (isError(value)) return Object.freeze({ name: value.name, message: value.message });
  if (isMap(value) || isSet(value)) {
    throw new InvalidJsonError("value", "a Map or Set cannot be written as JSON");
  }
  if (Array.isArray(value)) {
    return Object.freeze(Array.from(value, (part) => copyPart(part, depthLeft - 1) ?? null));
  }
  return copyProperties(value, depthLeft);
}

function copyProperties(value: object, depthLeft: number): JsonObject {
  const copy: Record<string, JsonValue> = {};
  for (const key of Object.keys(value)) {
    const part = copyPart((value as Record<string, unknown>)[key], depthLeft - 1);
    if (part !== undefined) setProperty(copy, key, part);
  }
  return Object.freeze(copy);
}

/** A key `__proto__` stays a key: to assign it would set the prototype. */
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
