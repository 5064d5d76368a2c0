import { isJsonObject, type JsonObject, type JsonValue } from "../kernel/json.ts";
import { layersOf, listOf } from "../schemas/resolve-schema.ts";

/** Bounds the merging of recursive header schemas. Beyond it, one value overrides the other. */
const MERGES_MAX = 500;

/**
 * An object of a document, with its references followed and its traits merged in. As in AsyncAPI 3, later traits
 * override earlier ones, and the object overrides them all. Nothing is lost: `traits` lists the overridden values.
 */
export function withTraits(document: JsonObject, source: JsonValue | undefined): JsonObject {
  const overridden: JsonValue[] = [];
  let merges = 0;
  const open = (value: JsonValue | undefined) => layersOf(document, value).reverse();
  const merge = (layers: readonly JsonObject[]): JsonObject => {
    const merged = new Map<string, JsonValue>();
    for (const [key, value] of layers.flatMap((layer) => Object.entries(layer))) {
      const known = merged.get(key);
      merged.set(key, value);
      if (known === undefined || known === value) continue;
      const inner = [...open(known), ...open(value)];
      if (merges++ < MERGES_MAX && inner.every(isJsonObject)) merged.set(key, merge(inner));
      else overridden.push({ [key]: known });
    }
    return Object.fromEntries(merged);
  };
  const objectsOf = (value: JsonValue | undefined): JsonObject[] =>
    open(value).map((layer = {}) => (isJsonObject(layer) ? layer : { value: layer }));
  const own = objectsOf(source);
  const merged = merge([
    ...own.flatMap(({ traits }) => listOf(traits)).flatMap(objectsOf),
    ...own.map((layer) => (Array.isArray(layer.traits) ? without(layer, ["traits"]) : layer)),
  ]);
  return overridden.length === 0 ? merged : { ...merged, traits: overridden };
}

/** The object without some keys. */
export function without(object: JsonObject, keys: readonly string[]): JsonObject {
  return Object.fromEntries(Object.entries(object).filter(([key]) => !keys.includes(key)));
}
