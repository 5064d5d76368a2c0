import { isJsonObject, type JsonObject, type JsonValue } from "../kernel/json.ts";
import { unescapePointerName } from "../kernel/json-pointer.ts";

/** Maximum levels of `allOf` and `$ref` to follow, since an external document may be cyclic. */
const HOPS_MAX = 32;

/** Resolve a JSON Pointer fragment (`#/components/schemas/Order`). Returns undefined if the target does not exist. */
export function followPointer(root: JsonValue, pointer: string): JsonValue | undefined {
  if (!pointer.startsWith("#")) return undefined;
  let value: JsonValue | undefined = root;
  for (const part of pointer.slice(1).split("/").slice(1)) {
    const key = unescapePointerName(decoded(part));
    if (typeof value !== "object" || value === null || !Object.hasOwn(value, key)) return undefined;
    value = (value as Readonly<Record<string, JsonValue>>)[key];
  }
  return value;
}

/** Follow a value's `$ref` chain. Returns undefined if a reference is dangling or cyclic. */
export function resolved(root: JsonValue, value: JsonValue | undefined): JsonValue | undefined {
  let found = value;
  for (let hop = 0; hop < HOPS_MAX; hop += 1) {
    if (!isJsonObject(found) || typeof found.$ref !== "string") return found;
    found = followPointer(root, found.$ref);
  }
  return undefined;
}

/** Resolve a schema's references and merge its `allOf`, at the top level only. */
export function flattened(
  root: JsonValue,
  schema: JsonValue | undefined,
  hops = HOPS_MAX,
): JsonObject {
  const own = resolved(root, schema);
  if (!isJsonObject(own) || hops === 0) return {};
  const { allOf, ...rest } = own;
  if (!Array.isArray(allOf)) return own;
  return [rest, ...allOf.map((part) => flattened(root, part, hops - 1))].reduce(mergeSchemas, {});
}

function mergeSchemas(one: JsonObject, other: JsonObject): JsonObject {
  const properties = { ...partOf(one.properties) };
  for (const [name, schema] of Object.entries(partOf(other.properties))) {
    const known = properties[name];
    const isNew = known === undefined || Object.keys(partOf(known)).length === 0;
    properties[name] = isNew ? schema : { allOf: [known, schema] };
  }
  const required = [...new Set([...listOf(one.required), ...listOf(other.required)])];
  return {
    ...one,
    ...other,
    ...(Object.keys(properties).length === 0 ? {} : { properties }),
    ...(required.length === 0 ? {} : { required }),
  };
}

/** The value if it is an object, otherwise `{}`. */
export function partOf(value: JsonValue | undefined): JsonObject {
  return isJsonObject(value) ? value : {};
}

/** The value if it is an array, otherwise `[]`. */
export function listOf(value: JsonValue | undefined): readonly JsonValue[] {
  return Array.isArray(value) ? value : [];
}

/** Percent-decode part of a reference. Malformed input is returned unchanged. */
export function decoded(part: string): string {
  try {
    return decodeURIComponent(part);
  } catch {
    return part;
  }
}
