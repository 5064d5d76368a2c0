import { isJsonObject, type JsonObject, type JsonValue } from "../kernel/json.ts";
import { layersOf, partOf } from "./resolve-schema.ts";

/** The keywords of a schema, of what it refers to and of its `allOf`. Unlike `flattened`, it drops no value. */
export interface SchemaParts {
  /** The objects that the keywords came from. */
  readonly sources: readonly unknown[];
  readonly properties: Map<string, JsonValue[]>;
  readonly required: Set<string>;
  readonly items: JsonValue[];
  /** The values of `additionalProperties`. */
  readonly additional: JsonValue[];
  /** Properties that one part declares, and to which another part's `additionalProperties` applies. */
  readonly alsoAdditional: string[];
  /** The values of every other keyword, and of the ones above where they are malformed. */
  readonly keywords: Map<string, JsonValue[]>;
}

/** The keywords under which a schema keeps other schemas for reference. */
export const DEFINITIONS: readonly string[] = ["definitions", "$defs"];

/** The `schemaFormat`s of AsyncAPI that are dialects of JSON Schema. */
const JSON_SCHEMA_FORMAT =
  /^application\/(vnd\.aai\.asyncapi|vnd\.oai\.openapi|schema)(\+json|\+yaml)?(;|$)/;
const REJECTS_ALL: JsonObject = { not: {} };

/** Collect the keywords of schemas that all apply to one value. */
export function schemaPartsOf(root: JsonValue, schemas: readonly JsonValue[]): SchemaParts {
  const objects = objectsOf(root, schemas);
  const parts: SchemaParts = {
    sources: [...objects.keys()],
    properties: new Map(),
    required: new Set(),
    items: [],
    additional: [],
    alsoAdditional: [],
    keywords: new Map(),
  };
  for (const object of objects.values())
    for (const [keyword, value] of Object.entries(object)) addKeyword(parts, keyword, value);
  const limiting = [...objects.values()].filter(
    ({ additionalProperties: more = true }) => more !== true,
  );
  for (const name of parts.properties.keys()) {
    if (limiting.some(({ properties }) => !Object.hasOwn(partOf(properties), name)))
      parts.alsoAdditional.push(name);
  }
  return parts;
}

/** Each object that applies, without its `allOf`, by the value that it came from. Later ones are more specific. */
function objectsOf(root: JsonValue, schemas: readonly JsonValue[]): Map<unknown, JsonObject> {
  const objects = new Map<unknown, JsonObject>();
  const pending = schemas.toReversed().flatMap((schema) => layersOf(root, schema));
  while (pending.length > 0) {
    const source = pending.pop();
    if (source === undefined || source === true || objects.has(source)) continue;
    const [own, inner] = split(source);
    objects.set(source, own);
    for (const schema of inner.toReversed()) pending.push(...layersOf(root, schema));
  }
  return objects;
}

/** A schema's own keywords, and the schemas inside it that apply to the same value. */
function split(source: JsonValue): readonly [JsonObject, readonly JsonValue[]] {
  if (source === false) return [REJECTS_ALL, []];
  if (!isJsonObject(source)) return [{ schema: source }, []];
  const { schemaFormat, schema, ...wrapper } = source;
  if (typeof schemaFormat === "string" && JSON_SCHEMA_FORMAT.test(schemaFormat) && schema)
    return [{ ...wrapper, $schema: schemaFormat }, [schema]];
  const { allOf, ...rest } = source;
  return Array.isArray(allOf) ? [rest, allOf] : [source, []];
}

function addKeyword(parts: SchemaParts, keyword: string, value: JsonValue): void {
  if (keyword === "properties" && isJsonObject(value)) {
    for (const [name, schema] of Object.entries(value)) append(parts.properties, name, schema);
  } else if (keyword === "required" && isNames(value)) {
    for (const name of value) parts.required.add(name);
  } else if (keyword === "items" && !Array.isArray(value)) parts.items.push(value);
  else if (keyword === "additionalProperties") parts.additional.push(value);
  // Definitions apply only through references.
  else if (!DEFINITIONS.includes(keyword) || !isJsonObject(value))
    append(parts.keywords, keyword, value);
}

/** Whether a value is a list of strings. */
export function isNames(value: JsonValue | undefined): value is string[] {
  return Array.isArray(value) && value.every((name) => typeof name === "string");
}

function append(lists: Map<string, JsonValue[]>, key: string, value: JsonValue): void {
  const list = lists.get(key) ?? [];
  list.push(value);
  lists.set(key, list);
}
