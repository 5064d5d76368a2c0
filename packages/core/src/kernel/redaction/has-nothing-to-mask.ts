import type { JsonObject, JsonValue } from "../json.ts";
import { taggedDigits } from "../json-text.ts";
import { isErrorKey } from "./known-secrets.ts";
import { isValueKey, nameOfItem } from "./named-values.ts";
import type { PartRules } from "./part-rules.ts";

/** Matches an array index in a path of keys. */
export const INDEX = /^\d+$/;
/** Matches the start of a string that may hold a JSON object or array. */
export const EMBEDDED_JSON = /^\s{0,8}[[{]/;

/**
 * Whether `redactParts` would certainly leave a JSON value unchanged. This copies nothing and tests each distinct key
 * once. It answers false wherever a rule needs the value's surroundings.
 *
 * @param key - the key under which the value is stored
 * @param field - the nearest key that is not an array index
 * @param ordinaryKeys - keys that have passed under these rules; it is added to
 */
export function hasNothingToMask(
  value: JsonValue,
  [key, field]: readonly [key: string | undefined, field: string | undefined],
  rules: PartRules,
  ordinaryKeys: Set<string>,
): boolean {
  const isOrdinaryKey = (name: string): boolean => {
    if (ordinaryKeys.has(name)) return true;
    if (rules.isSecretKey(name) || rules.maskText(name) !== name) return false;
    if (isErrorKey(name) || isValueKey(name) || INDEX.test(name)) return false;
    ordinaryKeys.add(name);
    return true;
  };
  const isHarmless = (part: JsonValue, key?: string, field?: string): boolean => {
    if (typeof part === "string") return !mayBeJson(part) && rules.maskText(part, field) === part;
    if (typeof part === "number") return !rules.isSecretNumber(part, field);
    if (typeof part !== "object" || part === null) return true;
    if (Array.isArray(part))
      return part.every(
        (item, at) => !nameOfItem(part, at, key) && isHarmless(item, String(at), field),
      );
    for (const name in part) {
      const member = (part as JsonObject)[name] as JsonValue;
      if (!isOrdinaryKey(name) || !isHarmless(member, name, name)) return false;
    }
    return taggedDigits(part) === undefined;
  };
  return isHarmless(value, key, field);
}

/** {@link EMBEDDED_JSON}, which is not run for a text that begins with a digit or an ASCII letter. */
function mayBeJson(text: string): boolean {
  const first = text.charCodeAt(0);
  const isAlphanumeric = (first >= 0x30 && first <= 0x5a) || (first >= 0x61 && first <= 0x7a);
  return !isAlphanumeric && EMBEDDED_JSON.test(text);
}
