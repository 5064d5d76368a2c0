import { isJsonObject, type JsonObject, type JsonValue } from "../kernel/json.ts";
import { findTarget, layersOf, partOf } from "../schemas/resolve-schema.ts";
import { DEFINITIONS } from "../schemas/schema-parts.ts";
import { type Path, pathOf, pointerOf } from "./document-path.ts";

/** What following a document's references reaches, and what it does not. */
export interface References {
  /** Components and schema definitions, by pointer. */
  readonly definitions: ReadonlyMap<string, JsonValue>;
  /** The pointers of the definitions that are not reached. */
  readonly unused: readonly string[];
  /** The references whose target is not in the document. */
  readonly unresolved: ReadonlySet<string>;
}

/** Keys whose values are literal data, in which `$ref` is not a reference. */
const DATA_KEYS = ["const", "enum", "default", "example", "examples"];
/** Keys whose values have keys that the author chose. */
const NAMED = [
  ..."properties messages channels operations servers schemas".split(" "),
  ...DEFINITIONS,
];

/** Follow every reference, starting outside the components. */
export function referencesIn(document: JsonObject): References {
  const definitions = new Map<string, JsonValue>();
  const unresolved = new Set<string>();
  const reached = new Set<JsonValue>();
  const { components, ...rest } = document;
  const pending: (readonly [JsonValue, Path])[] = [[rest, []]];
  const define = (values: JsonValue, path: Path) => {
    if (!isJsonObject(values)) definitions.set(pointerOf(path), values);
    for (const [name, value] of Object.entries(partOf(values)))
      definitions.set(pointerOf([...path, name]), value);
  };
  const isKeyword = (path: Path, at: number, words: readonly string[]) =>
    words.includes(path[at] ?? "") && !NAMED.includes(path[at - 1] ?? "");

  for (const [kind, values] of Object.entries(partOf(components)))
    define(values, ["components", kind]);
  for (const [value, path] of pending) {
    if (typeof value !== "object" || value === null || reached.has(value)) continue;
    reached.add(value);
    const { $ref, "x-not-fetched": notFetched } = partOf(value);
    if (typeof notFetched === "string") unresolved.add(notFetched);
    if (typeof $ref === "string") {
      pending.push([findTarget(document, $ref) ?? null, pathOf($ref)]);
      const isData = path.some((_key, at) => isKeyword(path, at, DATA_KEYS));
      if (!isData && layersOf(document, value).at(-1) === value) unresolved.add($ref);
    }
    for (const [key, inner] of Object.entries(value)) {
      const at = [...path, key];
      if (isKeyword(at, path.length, DEFINITIONS)) define(inner, at);
      else if (typeof inner === "object") pending.push([inner, at]);
    }
  }
  const unused = [...definitions].filter(([, value]) => !reached.has(value));
  return { definitions, unused: unused.map(([pointer]) => pointer), unresolved };
}
