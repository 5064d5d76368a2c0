import { isJsonObject, type JsonObject, type JsonValue } from "../kernel/json.ts";

/** Maximum depth to infer; below it any value is allowed. */
const DEPTH_MAX = 6;
/** An object with more distinct keys than this across all samples is treated as a map, whose keys are data. */
const NAMES_MAX = 40;
/** Maximum number of items sampled per array. */
const ITEMS_MAX = 20;

const DATE_TIME = /^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d+)?(Z|[+-]\d\d:\d\d)$/;

/** A part of a sample, and that sample's index. */
interface Part<Value = JsonValue> {
  readonly value: Value;
  readonly sample: number;
}

/** Selects the names that a schema may list, from the objects that the samples have at one path. */
export type FieldNames = (
  holders: readonly Part<JsonObject>[],
  isRoot: boolean,
) => readonly string[];

const ALL_NAMES: FieldNames = (holders) => holders.flatMap(({ value }) => Object.keys(value));

/**
 * Infer a JSON Schema that accepts all samples. It contains names and types but never values. A property is required
 * if every sample has it.
 */
export function inferSchema(samples: readonly JsonValue[], fieldNames = ALL_NAMES): JsonObject {
  const parts = samples.map((value, sample) => ({ value, sample }));
  return infer(parts, DEPTH_MAX, fieldNames);
}

function infer(parts: readonly Part[], depth: number, fieldNames: FieldNames): JsonObject {
  const types = [...new Set(parts.map(({ value }) => typeOf(value)))];
  const kinds = types.includes("number") ? types.filter((type) => type !== "integer") : types;
  const [only, ...others] = kinds.sort();
  if (only === undefined || depth === 0) return {};
  return {
    type: others.length === 0 ? only : [only, ...others],
    ...stringFacts(parts),
    ...arrayFacts(parts, depth, fieldNames),
    ...objectFacts(parts, depth, fieldNames),
  };
}

function stringFacts(parts: readonly Part[]): JsonObject {
  const texts = parts.flatMap(({ value }) => (typeof value === "string" ? value : []));
  const areTimes = texts.length > 0 && texts.every((text) => DATE_TIME.test(text));
  return areTimes ? { format: "date-time" } : {};
}

function arrayFacts(parts: readonly Part[], depth: number, fieldNames: FieldNames): JsonObject {
  const items = parts.flatMap(({ value: list, sample }) =>
    Array.isArray(list) ? list.slice(0, ITEMS_MAX).map((value) => ({ value, sample })) : [],
  );
  return items.length === 0 ? {} : { items: infer(items, depth - 1, fieldNames) };
}

function objectFacts(parts: readonly Part[], depth: number, fieldNames: FieldNames): JsonObject {
  const objects = parts.filter((part): part is Part<JsonObject> => isJsonObject(part.value));
  const keyCount = new Set(ALL_NAMES(objects, false)).size;
  if (keyCount === 0) return {};
  const names =
    keyCount > NAMES_MAX ? [] : [...new Set(fieldNames(objects, depth === DEPTH_MAX))].sort();
  if (names.length === 0) {
    const values = objects.flatMap(({ value: object, sample }) =>
      Object.values(object).map((value) => ({ value, sample })),
    );
    return { additionalProperties: infer(values, depth - 1, fieldNames) };
  }
  const valuesOf = (name: string): Part[] =>
    objects.flatMap(({ value, sample }) =>
      Object.hasOwn(value, name) ? [{ value: value[name] as JsonValue, sample }] : [],
    );
  const required = names.filter((name) => valuesOf(name).length === objects.length);
  return {
    ...(required.length === 0 ? {} : { required }),
    properties: Object.fromEntries(
      names.map((name) => [name, infer(valuesOf(name), depth - 1, fieldNames)]),
    ),
  };
}

function typeOf(value: JsonValue): string {
  if (value === null) return "null";
  if (Array.isArray(value)) return "array";
  if (typeof value === "number") return Number.isInteger(value) ? "integer" : "number";
  return typeof value;
}
