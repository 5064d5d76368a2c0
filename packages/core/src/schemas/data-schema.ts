import type { JsonObject, JsonValue } from "../kernel/json.ts";
import { errorMessage } from "../kernel/thrown.ts";
import { toJsonValue } from "../kernel/to-json-value.ts";
import { InvalidSchemaError } from "./errors.ts";
import { isStandardSchema, type StandardSchema } from "./standard-schema.ts";
import { type ConvertedPart, transformedFieldIn } from "./transformed-fields.ts";

/** The JSON Schema dialect that schemas are converted to. AsyncAPI's schema format is a superset of it. */
const DIALECT = "draft-07";
const SCHEMA_DEPTH_MAX = 64;

/** Kept beside each converted schema, because its JSON is stored, compared and published. */
const originals = new WeakMap<object, StandardSchema>();

/**
 * The schema of an envelope's data: a JSON Schema (draft 07), or a library schema that implements the Standard JSON
 * Schema interface, as zod 4.2 does.
 */
export type DataSchema = JsonObject | ConvertibleSchema;

/** The part of the Standard JSON Schema interface that is used. */
export interface ConvertibleSchema {
  readonly "~standard": {
    readonly jsonSchema: {
      readonly input: (options: { readonly target: string }) => Record<string, unknown>;
    };
  };
}

/**
 * Convert a data schema to plain JSON Schema.
 *
 * @throws {InvalidSchemaError} if it is not a schema, cannot be converted, or has an external `$ref`
 */
export function toJsonSchema(source: unknown): JsonObject {
  const schema = isConvertible(source) ? convert(source) : source;
  if (typeof schema !== "object" || schema === null || Array.isArray(schema)) {
    throw new InvalidSchemaError("", `must be a JSON Schema, got ${typeOf(schema)}`);
  }
  const json = toJson(schema);
  for (const { path, ref } of referencesOf(json)) {
    if (!ref.startsWith("#")) {
      throw new InvalidSchemaError(path, `must refer to a part of the same schema, got '${ref}'`);
    }
  }
  const original = isStandardSchema(source) ? source : originals.get(schema);
  if (original !== undefined) originals.set(json, original);
  return json;
}

/** The library schema that a result of {@link toJsonSchema} was converted from, if any. */
export function originalOf(schema: JsonObject): StandardSchema | undefined {
  return originals.get(schema);
}

/** The fields that a zod schema transforms. Empty for other schemas, and for one that JSON Schema cannot express. */
export function transformedFieldsOf(schema: StandardSchema): readonly string[] {
  const fields: (string | undefined)[] = [];
  try {
    if (isConvertible(schema))
      convert(schema, (part) => void fields.push(transformedFieldIn(part)));
  } catch {
    return [];
  }
  return fields.filter((field) => field !== undefined);
}

/** Every `$ref` in a JSON value, with its path. */
export function* referencesOf(
  value: JsonValue,
  path = "",
): Generator<{ readonly path: string; readonly ref: string }> {
  if (typeof value !== "object" || value === null) return;
  for (const [key, inner] of Object.entries(value)) {
    const at = path === "" ? key : `${path}.${key}`;
    if (key === "$ref" && typeof inner === "string") yield { path: at, ref: inner };
    else yield* referencesOf(inner as JsonValue, at);
  }
}

export function isConvertible(source: unknown): source is ConvertibleSchema {
  const standard = (source as { readonly "~standard"?: unknown } | null | undefined)?.["~standard"];
  const converter = (standard as { readonly jsonSchema?: { readonly input?: unknown } } | undefined)
    ?.jsonSchema?.input;
  return typeof converter === "function";
}

function convert(source: ConvertibleSchema, override?: (part: ConvertedPart) => void): unknown {
  const options = {
    target: DIALECT,
    ...(override && "_zod" in source ? { libraryOptions: { override } } : {}),
  };
  try {
    return source["~standard"].jsonSchema.input(options);
  } catch (cause) {
    throw new InvalidSchemaError("", `cannot be expressed as JSON Schema: ${errorMessage(cause)}`, {
      cause,
    });
  }
}

/** Copy to pure JSON, since schemas are stored and compared as text. */
function toJson(schema: object): JsonObject {
  try {
    return toJsonValue(schema, SCHEMA_DEPTH_MAX) as JsonObject;
  } catch (cause) {
    throw new InvalidSchemaError("", `is not JSON: ${errorMessage(cause)}`, { cause });
  }
}

function typeOf(value: unknown): string {
  if (value === null) return "null";
  return Array.isArray(value) ? "an array" : typeof value;
}
