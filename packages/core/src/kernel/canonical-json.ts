import canonicalize from "canonicalize";
import { InvalidJsonError } from "./errors.ts";
import type { JsonValue } from "./json.ts";
import { jsonDepthExceeds, MAX_JSON_DEPTH } from "./json.ts";

/** Without the flag `u`, a search of a long text is several times faster. */
const ANY_SURROGATE = /[\uD800-\uDFFF]/;
const LONE_SURROGATE = /\p{Surrogate}/u;
/** No JSON text starts with this prefix, so an escaped value cannot collide with an unescaped one. */
const ESCAPED_PREFIX = "escaped:";

/**
 * Serialize a value as canonical JSON (RFC 8785): equal values give equal text, regardless of key order. Meant for
 * fingerprints and hashes, not for display.
 *
 * RFC 8785 rejects lone surrogates, but received JSON may contain them (a string truncated inside an emoji). Such a
 * value still gets a unique text, which is not JSON: a prefix, followed by the value with every string escaped.
 *
 * @throws {InvalidJsonError} if the value is deeper than {@link MAX_JSON_DEPTH} or cyclic
 */
export function canonicalJson(value: JsonValue): string {
  if (jsonDepthExceeds(value, MAX_JSON_DEPTH)) {
    throw new InvalidJsonError("depth", `the value is nested deeper than ${MAX_JSON_DEPTH}`);
  }
  return hasLoneSurrogate(value)
    ? ESCAPED_PREFIX + serialize(escapeStrings(value))
    : serialize(value);
}

function serialize(value: JsonValue): string {
  try {
    return canonicalize(value) ?? "null";
  } catch (error) {
    throw new InvalidJsonError("value", "the value has no canonical JSON", { cause: error });
  }
}

/** Whether any string in the value, including object keys, contains a lone surrogate. */
function hasLoneSurrogate(value: JsonValue): boolean {
  if (typeof value === "string") return ANY_SURROGATE.test(value) && LONE_SURROGATE.test(value);
  if (typeof value !== "object" || value === null) return false;
  if (Array.isArray(value)) return value.some(hasLoneSurrogate);
  return Object.entries(value).some(
    ([key, part]) => LONE_SURROGATE.test(key) || hasLoneSurrogate(part),
  );
}

function escapeStrings(value: JsonValue): JsonValue {
  if (typeof value === "string") return escapeText(value);
  if (typeof value !== "object" || value === null) return value;
  if (Array.isArray(value)) return value.map(escapeStrings);
  const entries = Object.entries(value);
  return Object.fromEntries(entries.map(([key, part]) => [escapeText(key), escapeStrings(part)]));
}

function escapeText(text: string): string {
  return JSON.stringify(text).slice(1, -1);
}
