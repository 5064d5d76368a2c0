import { isJsonObject, type JsonValue } from "../kernel/json.ts";
import { layersOf } from "./resolve-schema.ts";

/** The first place at which two values differ. */
export interface Difference {
  /** The keys that lead to it, joined by dots; empty if the values themselves differ. */
  readonly at: string;
  readonly before: JsonValue | undefined;
  readonly after: JsonValue | undefined;
}

/** Two documents whose parts are being compared. */
export interface Comparison {
  readonly before: JsonValue;
  readonly after: JsonValue;
  /** Compare a part of `before` with a part of `after`, following references. It gives no key a meaning. */
  findDifference(one: JsonValue | undefined, other: JsonValue | undefined): Difference | undefined;
}

type Pairs = Map<object, Set<object>>;

/** Bounds the work for two documents. Beyond it, objects count as different, never as equal. */
const STEPS_MAX = 5_000_000;

/** Start comparing two documents. Pairs of parts that were found equal are not compared again. */
export function createComparison(before: JsonValue, after: JsonValue): Comparison {
  const equal: Pairs = new Map();
  let steps = 0;
  const findDifference: Comparison["findDifference"] = (one, other) => {
    // A pair that is reached again is assumed equal, which ends the cycles of recursive schemas.
    const assumed: Pairs = new Map();
    const pending: Difference[] = [{ at: "", before: one, after: other }];
    for (let next = pending.pop(); next !== undefined; next = pending.pop()) {
      const { at } = next;
      const [ones, others] = [layersOf(before, next.before), layersOf(after, next.after)];
      if (ones.length !== others.length) return next;
      for (const [index, was] of ones.entries()) {
        const is = others[index];
        const found = { at, before: was, after: is };
        if (!isContainer(was) || !isContainer(is)) {
          if (was !== is) return found;
        } else if (!equal.get(was)?.has(is) && !assumed.get(was)?.has(is)) {
          steps += Object.keys(was).length + Object.keys(is).length;
          if (steps > STEPS_MAX || isJsonObject(was) !== isJsonObject(is)) return found;
          addPair(assumed, was, is);
          for (const child of childrenOf(at, was, is)) pending.push(child);
        }
      }
    }
    for (const [was, partners] of assumed) for (const is of partners) addPair(equal, was, is);
    return undefined;
  };
  return { before, after, findDifference };
}

/** A description such as `has a different 'schema' at fields.0.type`. */
export function describeDifference(keyword: string, { at }: Difference): string {
  return `has a different '${keyword}'${at === "" ? "" : ` at ${at}`}`;
}

function isContainer(value: JsonValue | undefined): value is JsonValue & object {
  return typeof value === "object" && value !== null;
}

function addPair(pairs: Pairs, one: object, other: object): void {
  pairs.set(one, (pairs.get(one) ?? new Set()).add(other));
}

/** The values under each key of either container, last key first. */
function childrenOf(at: string, one: object, other: object): Difference[] {
  const [was, is] = [new Map(Object.entries(one)), new Map(Object.entries(other))];
  return [...new Set([...was.keys(), ...is.keys()])].reverse().map((key) => ({
    at: at === "" ? key : `${at}.${key}`,
    before: was.get(key),
    after: is.get(key),
  }));
}
