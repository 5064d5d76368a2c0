import { cachedTexts } from "./result-texts.ts";

/** A worker holds data as objects, which are larger than their JSON, and also as JSON text. */
const BYTES_PER_CHARACTER = 3;
/** What a value costs beyond its text, in characters. It keeps a list of small numbers or objects from looking free. */
const VALUE_LENGTH = 6;

/** Roughly how much memory a worker needs to hold a JSON value. A cached result is not traversed. */
export function estimateBytes(value: unknown): number {
  return BYTES_PER_CHARACTER * estimateLength(value);
}

function estimateLength(value: unknown): number {
  if (typeof value === "string") return VALUE_LENGTH + value.length;
  if (typeof value !== "object" || value === null) return VALUE_LENGTH;
  const text = cachedTexts.get(value);
  if (text !== undefined) return text.length;
  let length = VALUE_LENGTH;
  if (Array.isArray(value)) for (const item of value) length += estimateLength(item);
  else
    for (const key in value)
      length += key.length + estimateLength((value as Record<string, unknown>)[key]);
  return length;
}
