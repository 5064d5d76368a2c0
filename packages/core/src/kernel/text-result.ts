// A long result that the worker holds as JSON text, which costs the garbage collector far less than its objects.
// Its long members are getters, which parse the text when one of them is first read.

import { cloneJson, type JsonObject, type JsonValue, setProperty } from "./json.ts";
import { addLazyMember, lazyObject, type MemberSource } from "./lazy-members.ts";
import { RESULT_DEPTH_MAX } from "./lost-values.ts";
import { readJson } from "./read-json.ts";
import { cachedTexts } from "./result-texts.ts";
import { isPlain, toJsonValue } from "./to-json-value.ts";

/** A member with fewer values is cheaper to copy. */
const VALUES_MIN = 64;
/** Parsing costs more than copying, so this many of a service's results are copied after one had to be parsed. */
const COPIES_AFTER_READ = 64;

/** What one service's earlier results say about its next. */
export interface ResultUse {
  copiesLeft: number;
  /** Whether any has been held as text. */
  isLong?: boolean;
}

interface Held {
  readonly text: string;
  /** The result's members in order. A long one has no value. */
  readonly members: readonly (readonly [key: string, value: JsonValue | undefined])[];
  readonly use: ResultUse;
}

const heldResults = new WeakMap<object, Held>();

/**
 * A frozen equal of `toStoredResult(output)` whose long members are held as text. Undefined if the result must be copied
 * instead: it is short, it is not plain data, or it will probably be read.
 */
export function holdAsText(output: unknown, use: ResultUse): JsonObject | undefined {
  use.copiesLeft -= 1;
  if (use.copiesLeft >= 0 || !isPlain(output) || Array.isArray(output)) return undefined;
  const entries = Object.entries(output).filter(([, part]) => part !== undefined);
  const counts = entries.map(([, part]) => countValues(part, RESULT_DEPTH_MAX - 1));
  if (counts.some(Number.isNaN) || counts.every((count) => count < VALUES_MIN)) return undefined;
  const text = JSON.stringify(Object.fromEntries(entries));
  const members = entries.map(
    ([key, part], at) =>
      [key, (counts[at] as number) < VALUES_MIN ? toJsonValue(part) : undefined] as const,
  );
  use.isLong = true;
  const held = { text, members, use };
  const result = Object.freeze(objectOf(held, false));
  heldResults.set(result, held);
  cachedTexts.set(result, text);
  return result;
}

/** A mutable copy of a result that is held as text, or undefined for any other value. */
export function copyHeld(value: object): JsonObject | undefined {
  const held = heldResults.get(value);
  return held && objectOf(held, true);
}

function objectOf(held: Held, isMutable: boolean): JsonObject {
  const object = lazyObject(new ParsedMembers(held, isMutable));
  for (const [key, value] of held.members) {
    if (value === undefined) addLazyMember(object, key);
    else setProperty(object, key, isMutable ? cloneJson(value) : value);
  }
  return object;
}

class ParsedMembers implements MemberSource {
  readonly #held: Held;
  readonly #isMutable: boolean;
  #parsed: JsonObject | undefined;

  constructor(held: Held, isMutable: boolean) {
    this.#held = held;
    this.#isMutable = isMutable;
  }

  read(key: string): JsonValue | undefined {
    if (this.#parsed === undefined) {
      this.#held.use.copiesLeft = COPIES_AFTER_READ;
      this.#parsed = readJson(this.#held.text) as JsonObject;
      if (!this.#isMutable) freezeDeeply(this.#parsed);
    }
    return this.#parsed[key];
  }
}

function freezeDeeply(value: object): void {
  for (const part of Array.isArray(value) ? value : Object.values(value))
    if (typeof part === "object" && part !== null) freezeDeeply(part);
  Object.freeze(value);
}

/** The number of values in data, or NaN unless `JSON.stringify` certainly stores it as `toStoredResult` does. */
function countValues(value: unknown, depthLeft: number): number {
  if (typeof value === "number") return Number.isFinite(value) ? 1 : Number.NaN;
  if (typeof value === "string" || typeof value === "boolean") return 1;
  if (value === null || value === undefined) return 1;
  if (typeof value !== "object" || depthLeft <= 0) return Number.NaN;
  if ("toJSON" in value)
    return value.toJSON === Date.prototype.toJSON && !Number.isNaN(Number(value)) ? 1 : Number.NaN;
  const isList = Array.isArray(value);
  if (Object.getPrototypeOf(value) !== (isList ? Array : Object).prototype) return Number.NaN;
  let count = 1;
  if (isList) {
    for (let at = 0; at < value.length && count > 0; at += 1)
      count += countValues(value[at], depthLeft - 1);
    return count;
  }
  for (const key in value) {
    count += countValues((value as Record<string, unknown>)[key], depthLeft - 1);
    if (Number.isNaN(count)) break;
  }
  return count;
}
