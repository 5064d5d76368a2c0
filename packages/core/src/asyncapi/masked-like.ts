import { isJsonObject, type JsonValue } from "../kernel/json.ts";

const MASK = "***";

/**
 * A redacted value in the shape of its original. Masked values keep their type, so that an example with a hidden number
 * still matches its schema. No masked content is revealed.
 */
export function maskedLike(original: JsonValue, redacted: JsonValue): JsonValue {
  if (Array.isArray(original)) {
    return Array.isArray(redacted) && redacted.length === original.length
      ? original.map((item, at) => maskedLike(item, redacted[at] as JsonValue))
      : [];
  }
  if (isJsonObject(original)) {
    if (!isJsonObject(redacted)) return {};
    return Object.fromEntries(
      Object.entries(redacted).map(([key, value]) => [
        key,
        Object.hasOwn(original, key) ? maskedLike(original[key] as JsonValue, value) : value,
      ]),
    );
  }
  if (original === redacted || original === null) return original;
  if (typeof original === "number") return 0;
  if (typeof original === "boolean") return false;
  return typeof redacted === "string" ? redacted : MASK;
}
