import type { JsonObject, JsonValue } from "../kernel/json.ts";
import { flattened, listOf, partOf } from "../schemas/resolve-schema.ts";

/** The fields of an object schema, together with those of its `oneOf` or `anyOf` variants. */
interface UnitedFields {
  readonly properties: ReadonlyMap<string, JsonValue>;
  /** The fields that every variant requires. */
  readonly required: ReadonlySet<JsonValue>;
  /** For a field that some variants lack, the names of the variants that have it. */
  readonly onlyIn: ReadonlyMap<string, readonly string[]>;
}

/** The options of a schema's `oneOf` or `anyOf`. */
export function alternativesOf(document: JsonObject, { oneOf, anyOf }: JsonObject): JsonObject[] {
  return listOf(oneOf ?? anyOf).map((option) => flattened(document, option));
}

/** List each field of a schema and its variants once. */
export function unitedFields(document: JsonObject, source: JsonValue | undefined): UnitedFields {
  const own = flattened(document, source);
  const variants = alternativesOf(document, own)
    .filter(({ type }) => type === undefined || [type].flat().includes("object"))
    .map((schema, at) => ({
      name: variantName(document, schema) ?? `variant ${at + 1}`,
      fields: new Map(Object.entries(partOf(schema.properties))),
      required: listOf(schema.required),
    }));
  const properties = new Map(Object.entries(partOf(own.properties)));
  const required = new Set(listOf(own.required));
  const onlyIn = new Map<string, readonly string[]>();
  for (const field of new Set(variants.flatMap(({ fields }) => [...fields.keys()]))) {
    if (variants.every((variant) => variant.required.includes(field))) required.add(field);
    if (properties.has(field)) continue;
    const having = variants.filter(({ fields }) => fields.has(field));
    properties.set(field, unite(having.map(({ fields }) => fields.get(field) ?? {})));
    if (having.length < variants.length)
      onlyIn.set(
        field,
        having.map(({ name }) => name),
      );
  }
  return { properties, required, onlyIn };
}

/** A variant's title, or else its first constant field, such as `kind "card"`. */
function variantName(document: JsonObject, { title, properties }: JsonObject): string | undefined {
  if (typeof title === "string") return title;
  for (const [name, field] of Object.entries(partOf(properties))) {
    const { const: constant } = flattened(document, field);
    if (constant !== undefined) return `${name} ${JSON.stringify(constant)}`;
  }
  return undefined;
}

function unite(schemas: readonly JsonValue[]): JsonValue {
  const distinct = [...new Map(schemas.map((one) => [JSON.stringify(one), one])).values()];
  if (distinct.length === 1) return distinct[0] ?? {};
  const constants = distinct.map((one) => partOf(one).const).filter((one) => one !== undefined);
  return constants.length === distinct.length ? { enum: constants } : { anyOf: distinct };
}
