import { isJsonObject, type JsonObject, type JsonValue } from "../kernel/json.ts";
import { listOf, partOf, resolved } from "./resolve-schema.ts";

/** A schema may be cyclic. */
const DEPTH_MAX = 16;

/**
 * A copy of a schema that also allows the field at this path; undefined unless `additionalProperties: false` forbids it in
 * every case. A changed part loses its name, which stays with the original.
 */
export function allowingField(
  root: JsonValue,
  schema: JsonValue | undefined,
  names: readonly string[],
  depth = DEPTH_MAX,
): JsonObject | undefined {
  const own = resolved(root, schema);
  const [name, ...deeper] = names;
  if (name === undefined || !isJsonObject(own) || depth === 0) return undefined;
  const inner = (part: JsonValue | undefined, path: readonly string[]) =>
    allowingField(root, part, path, depth - 1);
  const changes: Record<string, JsonValue> = {};
  for (const keyword of ["allOf", "anyOf", "oneOf"]) {
    const parts = listOf(own[keyword]);
    const changed = parts.map((part) => inner(part, names));
    const count = changed.filter(Boolean).length;
    if (count > 0 && (keyword === "allOf" || count === parts.length))
      changes[keyword] = parts.map((part, at) => changed[at] ?? part);
  }
  const properties = partOf(own.properties);
  const field = Object.hasOwn(properties, name)
    ? inner(properties[name], deeper)
    : isClosedTo(own, name) && {};
  if (field) changes.properties = { ...properties, [name]: field };
  const items = /^\d+$/.test(name) && inner(own.items, deeper);
  if (items) changes.items = items;
  if (Object.keys(changes).length === 0) return undefined;
  const { title: _title, $id: _id, ...unnamed } = own;
  return { ...unnamed, ...changes };
}

function isClosedTo(
  { additionalProperties, patternProperties }: JsonObject,
  name: string,
): boolean {
  const matches = (pattern: string) => {
    try {
      return new RegExp(pattern, "u").test(name);
    } catch {
      return true; // a pattern that cannot be read proves nothing
    }
  };
  return additionalProperties === false && !Object.keys(partOf(patternProperties)).some(matches);
}
