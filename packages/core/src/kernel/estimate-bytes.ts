import { cachedTexts } from "./result-texts.ts";

/** A worker holds data as objects, which are larger than their JSON, and also as JSON text. */
const BYTES_PER_CHARACTER = 3;
/** What a value costs beyond its text, in characters. It keeps a list of small numbers or objects from looking free. */
const VALUE_LENGTH = 6;

/** The lengths of large objects with many keys, such as a saga's `results`, which each step estimates three times. */
const wideLengths = new WeakMap<object, number>();
const WIDE_KEYS_MIN = 8;
const WIDE_LENGTH_MIN = 4_096;

/** Roughly how much memory a worker needs to hold a JSON value. A cached result is not traversed. */
export function estimateBytes(value: unknown): number {
  return BYTES_PER_CHARACTER * estimateLength(value);
}

/** Roughly the length of a value's JSON. */
export function estimateLength(value: unknown): number {
  if (typeof value === "string") return VALUE_LENGTH + value.length;
  if (typeof value !== "object" || value === null) return VALUE_LENGTH;
  const known = cachedTexts.get(value)?.length ?? wideLengths.get(value);
  if (known !== undefined) return known;
  let length = VALUE_LENGTH;
  if (Array.isArray(value)) {
    for (const item of value) length += estimateLength(item);
    return length;
  }
  let keys = 0;
  for (const key in value) {
    length += key.length + estimateLength((value as Record<string, unknown>)[key]);
    keys += 1;
  }
  if (keys >= WIDE_KEYS_MIN && length >= WIDE_LENGTH_MIN && Object.isFrozen(value))
    wideLengths.set(value, length);
  return length;
}
