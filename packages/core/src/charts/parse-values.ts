import type { JsonObject, JsonValue } from "../kernel/json.ts";
import { type ChartProblems, describeChartValue, joinPath } from "./chart-problems.ts";

/** The current path in the chart, and the problem list shared by the whole parse. */
export interface Place {
  readonly path: string;
  readonly problems: ChartProblems;
  /**
   * Whether the chart was derived by `fromXState`. If so, event keys are taken literally, as in XState 5, without v4
   * normalisation.
   */
  readonly isDerived?: boolean;
}

export function placeOf(place: Place, key: string): Place {
  return { ...place, path: joinPath(place.path, key) };
}

export function placeAt(place: Place, index: number): Place {
  return { ...place, path: `${place.path}[${index}]` };
}

export function isRecord(value: unknown): value is Record<string, unknown> {
  return value !== null && typeof value === "object" && !Array.isArray(value);
}

/**
 * Wrap a single item in a list, because XState accepts one item in place of most lists. `null` and `undefined` give an
 * empty list.
 */
export function toList(value: unknown): readonly unknown[] {
  if (value === undefined || value === null) return [];
  return Array.isArray(value) ? value : [value];
}

/** Report each key of `value` that is not in `known`. */
export function refuseUnknownKeys(
  value: Record<string, unknown>,
  known: ReadonlySet<string>,
  place: Place,
): void {
  for (const [key, child] of Object.entries(value)) {
    if (child !== undefined && !known.has(key)) {
      place.problems.add(joinPath(place.path, key), "unknown key");
    }
  }
}

/** Parse a non-empty string. Otherwise report a problem and return undefined. */
export function parseName(value: unknown, place: Place): string | undefined {
  if (typeof value === "string" && value !== "") return value;
  place.problems.add(place.path, `must be a non-empty string, got ${describeChartValue(value)}`);
  return undefined;
}

/** Parse an optional string. */
export function parseText(value: unknown, place: Place): string | undefined {
  if (value === undefined || value === null || typeof value === "string") return value ?? undefined;
  place.problems.add(place.path, `must be a string, got ${describeChartValue(value)}`);
  return undefined;
}

/** Parse an optional object, such as `meta`. */
export function parseObject(value: unknown, place: Place): JsonObject | undefined {
  if (value === undefined || value === null) return undefined;
  if (isRecord(value)) return copyJson(value) as JsonObject;
  place.problems.add(place.path, `must be an object, got ${describeChartValue(value)}`);
  return undefined;
}

/** A copy of a value that `checkJson` has accepted, so that a parsed chart shares nothing with its source. */
export function copyJson(value: unknown): JsonValue {
  return JSON.parse(JSON.stringify(value)) as JsonValue;
}

/** Keys that hold user data, where an empty list is meaningful and must be kept. */
const DATA_KEYS = new Set(["input", "output"]);

/** Omit undefined values and empty lists, so that equivalent charts have identical JSON. */
export function compact<T extends object>(value: T): T {
  const entries = Object.entries(value).filter(([key, part]) => {
    if (part === undefined) return false;
    if (Array.isArray(part)) return part.length > 0 || DATA_KEYS.has(key);
    return true;
  });
  return Object.fromEntries(entries) as T;
}
