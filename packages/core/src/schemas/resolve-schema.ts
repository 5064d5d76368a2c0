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

const besideReference = new WeakMap<JsonObject, JsonObject>();

/**
 * Follow a value's `$ref` chain without losing anything: the keys written beside each `$ref`, then the target. A
 * reference that cannot be followed is its own target.
 */
export function layersOf(root: JsonValue, value: JsonValue | undefined): (JsonValue | undefined)[] {
  const layers: JsonValue[] = [];
  let found = value;
  for (let hop = 0; isJsonObject(found) && typeof found.$ref === "string"; hop += 1) {
    const target = findTarget(root, found.$ref);
    if (target === undefined || hop === HOPS_MAX) return [value];
    if (Object.keys(found).length > 1) {
      // Callers detect cycles by identity, so a reference always yields the same object.
      const { $ref: _ref, ...beside } = found;
      if (!besideReference.has(found)) besideReference.set(found, beside);
      layers.push(besideReference.get(found) ?? beside);
    }
    found = target;
  }
  return [...layers, found];
}

/** Like {@link followPointer}, but the pointer may lead through other references. */
export function findTarget(root: JsonValue, pointer: string): JsonValue | undefined {
  if (pointer !== "#" && !pointer.startsWith("#/")) return undefined;
  let value: JsonValue | undefined = root;
  for (const part of pointer.split("/").slice(1)) {
    const step = `#/${part}`;
    const own: JsonValue | undefined = followPointer(value ?? null, step);
    value = own === undefined ? followPointer(resolved(root, value) ?? null, step) : own;
  }
  return value;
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
