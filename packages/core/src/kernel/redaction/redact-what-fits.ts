import { isJsonObject, type JsonValue } from "../json.ts";
import { UnredactableError } from "./errors.ts";
import { EMBEDDED_JSON } from "./has-nothing-to-mask.ts";
import { WITHHELD } from "./mask.ts";
import { DEPTH_MAX, PARTS_MAX, type Redacted } from "./redact-parts.ts";
import type { Redactor } from "./redactor.ts";

/** How far down an object is split into its fields: to a step's result in a snapshot, and one level further. */
const SPLIT_LEVEL_MAX = 3;
const SPLIT_FIELDS_MAX = 1_000;

/**
 * Mask a stored value. If it is too large or too deep, its largest parts are replaced by {@link WITHHELD}, so that one
 * step's result does not hide the others. The only path is then the root's, because the copy is incomplete.
 */
export function redactWhatFits(redactor: Redactor, value: unknown): Redacted {
  const whole = tryRedact(redactor, value);
  if (whole !== undefined) return whole;
  // Half of the limit leaves room for the placeholders.
  const fitted = tryRedact(redactor, fit(value as JsonValue, PARTS_MAX / 2, 0));
  return { value: fitted?.value ?? WITHHELD, paths: [""] };
}

function tryRedact(redactor: Redactor, value: unknown): Redacted | undefined {
  try {
    return redactor.redact(value);
  } catch (error) {
    if (error instanceof UnredactableError) return undefined;
    throw error;
  }
}

function fit(value: JsonValue, partsMax: number, level: number): unknown {
  const fields =
    isJsonObject(value) && level <= SPLIT_LEVEL_MAX ? Object.entries(value) : undefined;
  // The placeholder keeps the part, so that an error elsewhere which quotes one of its secrets is still masked.
  if (fields === undefined || fields.length > SPLIT_FIELDS_MAX)
    return { toJSON: () => WITHHELD, value };
  const sized = fields.map(([key, part]) => ({ key, part, count: countParts(part, level + 1) }));
  const fitted = new Map<string, unknown>();
  let partsLeft = partsMax;
  for (const { key, part, count } of sized.sort((one, other) => one.count - other.count)) {
    const isWhole = count <= Math.max(1, partsLeft);
    fitted.set(key, isWhole ? part : fit(part, partsLeft, level + 1));
    partsLeft -= count;
  }
  return Object.fromEntries(fields.map(([key]) => [key, fitted.get(key)]));
}

/** At most how many parts masking visits. Any count above the limit means that the value cannot be masked. */
function countParts(value: JsonValue, level: number): number {
  if (typeof value === "string") return EMBEDDED_JSON.test(value) ? value.length / 2 : 1;
  if (typeof value !== "object" || value === null) return 1;
  if (level >= DEPTH_MAX) return PARTS_MAX;
  let count = 1;
  for (const part of Object.values(value)) {
    count += countParts(part, level + 1);
    if (count >= PARTS_MAX) break;
  }
  return count;
}
