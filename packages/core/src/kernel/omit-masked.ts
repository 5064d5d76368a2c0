import { isJsonObject, type JsonValue, setProperty } from "./json.ts";
import { isDate, isError } from "./realm.ts";
import { isErrorKey } from "./redaction/known-secrets.ts";
import { MASK, WITHHELD } from "./redaction/mask.ts";

/** The keys and list indexes that lead to a part of a value. */
export type PartPath = readonly (string | number)[];

/**
 * The parts of a masked copy that a program must not take as data. They are found by comparison with the original, so a
 * real `***` is none. A text counts if any of it is masked, and an object if one of its keys is. An error's message does
 * not count, because it is for people.
 */
export function findMaskedParts(original: unknown, masked: unknown): PartPath[] {
  const found: PartPath[] = [];
  const path: (string | number)[] = [];
  const visit = (was: unknown, now: unknown, isInError: boolean): void => {
    if (was === now) return;
    if (typeof now === "string") {
      if (hides(was, now) && !isErrorText(path, was, now, isInError)) found.push([...path]);
      return;
    }
    if (typeof now !== "object" || now === null) return;
    const keys = Array.isArray(now) ? [...now.keys()] : Object.keys(now);
    const parts = Object(was) as Readonly<Record<string, unknown>>;
    if (keys.some((key) => String(key).includes(MASK) && !(key in parts))) {
      found.push([...path]);
      return;
    }
    for (const key of keys) {
      path.push(key);
      const isErrorPart = isInError || isError(was) || isErrorKey(String(key));
      visit(parts[key], (now as typeof parts)[key], isErrorPart);
      path.pop();
    }
  };
  visit(original, masked, false);
  return found;
}

/** A date or a bigint also becomes a text, but is not hidden. */
function hides(was: unknown, now: string): boolean {
  if (now.includes(MASK) || now === WITHHELD) return true;
  return typeof was === "string" || (typeof was === "object" && !isDate(was));
}

/** Such as `error.message`, or `lastError` unless its name has masked all of it. */
function isErrorText(path: PartPath, was: unknown, now: string, isInError: boolean): boolean {
  const key = String(path.findLast((one) => typeof one === "string"));
  if (!isInError || typeof was !== "string" || now === WITHHELD) return false;
  return key === "message" || (isErrorKey(key) && now !== MASK);
}

/**
 * A value without these parts, which shares the rest. A list's element becomes `null`, so that the others keep their
 * indexes.
 */
export function withoutParts(value: JsonValue, paths: readonly PartPath[], level = 0): JsonValue {
  if (paths.length === 0) return value;
  if (paths.some(({ length }) => length === level)) return isJsonObject(value) ? {} : null;
  if (typeof value !== "object" || value === null) return value;
  const byKey = new Map<string, PartPath[]>();
  for (const path of paths) {
    const key = String(path[level]);
    const same = byKey.get(key) ?? [];
    same.push(path);
    byKey.set(key, same);
  }
  const keptOf = (key: string, part: JsonValue): JsonValue | undefined => {
    const inside = byKey.get(key) ?? [];
    const isOmitted = inside.some(({ length }) => length === level + 1);
    return isOmitted ? undefined : withoutParts(part, inside, level + 1);
  };
  if (Array.isArray(value)) return value.map((item, at) => keptOf(String(at), item) ?? null);
  const copy: Record<string, JsonValue> = {};
  for (const [key, part] of Object.entries(value)) {
    const kept = keptOf(key, part);
    if (kept !== undefined) setProperty(copy, key, kept);
  }
  return copy;
}
