import { shapeOf } from "./code-shape.ts";
import {
  isData,
  mapValues,
  type Observation,
  toUnknown,
  UNKNOWN,
  unknownValue,
} from "./unknown-data.ts";

type Fields = Record<string, unknown>;

/** Generalize the result of one run: every part that other data could have changed becomes unknown. */
export function generalValue(code: object, seen: Observation): unknown {
  if (isExact(code, seen)) return seen.result;
  return generalFields(code, seen) ?? toUnknownResult(code, seen.result);
}

/**
 * {@link generalValue} for a result that is an object; undefined if different input data could have given it different
 * keys.
 */
export function generalFields(code: object, seen: Observation): Fields | undefined {
  const { result, unknown } = seen;
  if (!isData(result)) return undefined;
  if (isExact(code, seen)) return result;
  const { fields } = shapeOf(code);
  if (fields === undefined) return undefined;
  return mapValues(result, (part, key) => {
    const shape = fields.get(key) ?? "exact";
    const isKept = shape === "exact" || (shape === "straight" && unknown === "copied");
    return isKept ? part : toUnknownResult(code, part);
  });
}

/** A context in which any field may have any value. */
export function openContext(known: Fields): Fields {
  return { ...mapValues(known, toUnknown), ...unknownValue() };
}

/** Whether an object got unknown keys from anything but the context. */
export function hasUnknownKeys(fields: Fields, { spread, unknown }: Observation): boolean {
  return UNKNOWN in fields && (unknown === "used" || !spread.includes(UNKNOWN));
}

function isExact(code: object, { unknown }: Observation): boolean {
  return unknown === "none" || (unknown === "copied" && shapeOf(code).isStraight);
}

/**
 * Replace a computed value with an unknown one. A newly spawned actor is kept, but an existing actor becomes unknown,
 * because it may have been chosen from several.
 */
function toUnknownResult(code: object, value: unknown): unknown {
  return shapeOf(code).spawn === "none" ? unknownValue() : toUnknown(value);
}
