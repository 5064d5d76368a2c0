import { types } from "node:util";
import { pathText } from "../../kernel/stored-value.ts";

type Path = readonly (string | number)[];
type Content = ReadonlyMap<string, unknown>;

/**
 * Record the content of some values, to detect later changes. Freezing them instead would throw inside the code that writes, which
 * may catch the error and take it for a failure of its own work.
 *
 * @param values - by the name that starts their paths
 * @returns a function that gives the path of a change, if there is one
 */
export function watchWrites(values: Readonly<Record<string, unknown>>): () => string | undefined {
  const seen = new Map<object, { readonly path: Path; readonly content: Content }>();
  const visit = (value: unknown, path: Path): void => {
    if (typeof value !== "object" || value === null || seen.has(value)) return;
    const content = contentOf(value);
    seen.set(value, { path, content });
    for (const [key, part] of content) {
      if (typeof part === "object") visit(part, pathOf(value, path, key));
    }
  };
  for (const [name, value] of Object.entries(values)) visit(value, [name]);
  return () => {
    for (const [value, { path, content }] of seen) {
      const key = changedKey(content, contentOf(value));
      if (key !== undefined) return pathText(pathOf(value, path, key));
    }
    return undefined;
  };
}

/** Dates and bytes have one entry, under the empty key. */
function contentOf(value: object): Content {
  if (types.isDate(value)) return new Map([["", value.getTime()]]);
  if (types.isUint8Array(value)) return new Map([["", Buffer.from(value).toString("latin1")]]);
  return new Map(Object.entries(value));
}

function pathOf(value: object, path: Path, key: string): Path {
  if (key === "") return path;
  return [...path, Array.isArray(value) ? Number(key) : key];
}

function changedKey(before: Content, after: Content): string | undefined {
  for (const [key, part] of after) if (!Object.is(before.get(key), part)) return key;
  for (const [key, part] of before) if (part !== undefined && !after.has(key)) return key;
  return undefined;
}
