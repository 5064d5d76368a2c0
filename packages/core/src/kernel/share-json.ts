import {
  isJsonObject,
  type JsonObject,
  type JsonValue,
  MAX_JSON_DEPTH,
  setProperty,
} from "./json.ts";
import { withGetters } from "./lost-values.ts";
import { isCachedResult } from "./result-texts.ts";
import { asUnreadable, copySafely, isPlain, toJsonValue } from "./to-json-value.ts";

/**
 * `toJsonValue` with structural sharing: properties that are identical to those of `known` are reused rather than
 * copied. So are those of its properties, because a saga's step replaces `results` but keeps the earlier entries. An
 * unchanged copy of a long result is replaced by the original, whose text is cached.
 *
 * @param known deeply frozen JSON, as returned by `toJsonValue`
 * @throws {InvalidJsonError} as `toJsonValue` does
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
  return copySafely(part, MAX_JSON_DEPTH - depth, (instance) => withGetters(instance, place));
}

/** Whether a value is plain data with the same JSON. Logic gets copies of a saga's results, and hardly ever changes one. */
export function isCopyOf(json: JsonValue | undefined, value: unknown): boolean {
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
