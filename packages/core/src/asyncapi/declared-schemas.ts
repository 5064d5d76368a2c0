import type { Chart } from "../charts/chart.ts";
import { isJsonObject, type JsonObject, type JsonValue } from "../kernel/json.ts";
import { sanitiseKey } from "./message-keys.ts";

/** Explicitly declared data schemas, keyed by envelope type or by chart event. */
export type DeclaredSchemas = Readonly<Record<string, JsonObject>>;

/** Keys whose values are literal data, in which `$ref` is not a reference. */
const DATA_KEYS = new Set(["const", "enum", "default", "example", "examples"]);

/** Merge a chart's `meta.schemas` with schemas declared outside the chart, which take precedence. */
export function declaredSchemas(chart: Chart, outside: DeclaredSchemas = {}): DeclaredSchemas {
  const own = chart.meta?.schemas;
  return { ...(isJsonObject(own) ? (own as DeclaredSchemas) : {}), ...outside };
}

/**
 * The schema declared for the first of `names` that has one (the type, then its event), as fields to spread into a
 * message.
 */
export function schemaFor(
  schemas: DeclaredSchemas,
  ...names: readonly string[]
): { readonly declared?: JsonObject } {
  const name = names.find((each) => Object.hasOwn(schemas, each));
  const declared = name === undefined ? undefined : schemas[name];
  return declared === undefined ? {} : { declared };
}

/** The key of a type's schema in `components.schemas`. */
export function schemaKey(type: string): string {
  return `${sanitiseKey(type)}.data`;
}

/**
 * Prepare a schema for embedding in a document's components. Its internal references would resolve against the document
 * root, so they are rewritten to full paths. `$id` and `$schema` are removed, because they would change how it
 * resolves.
 */
export function embeddedSchema(schema: JsonObject, key: string): JsonObject {
  const { $schema: _dialect, $id: _id, ...own } = schema;
  return rebaseRefs(own, "#", `#/components/schemas/${key}`) as JsonObject;
}

/** An embedded schema, prepared for another key. */
export function movedSchema(schema: JsonObject, from: string, to: string): JsonObject {
  const root = "#/components/schemas/";
  return rebaseRefs(schema, `${root}${from}`, `${root}${to}`) as JsonObject;
}

function rebaseRefs(value: JsonValue, from: string, root: string): JsonValue {
  if (Array.isArray(value)) return value.map((item) => rebaseRefs(item, from, root));
  if (!isJsonObject(value)) return value;
  return Object.fromEntries(
    Object.entries(value).map(([key, inner]) => {
      if (DATA_KEYS.has(key)) return [key, inner];
      if (key === "$ref" && typeof inner === "string" && inner.startsWith(from)) {
        return [key, `${root}${inner.slice(from.length)}`];
      }
      return [key, rebaseRefs(inner, from, root)];
    }),
  );
}
