import { escapePointerName, unescapePointerName } from "../kernel/json-pointer.ts";
import { decoded } from "../schemas/resolve-schema.ts";

/** The keys that lead to a part of a document. */
export type Path = readonly string[];

/** A path as a `$ref` within the document. */
export function pointerOf(path: Path): string {
  return ["#", ...path.map(escapePointerName)].join("/");
}

/** The path in the fragment of a `$ref`. */
export function pathOf(ref: string): Path {
  const [, fragment = ""] = ref.split("#");
  return fragment
    .split("/")
    .slice(1)
    .map((key) => unescapePointerName(decoded(key)));
}

/** Whether `path` equals `prefix` or begins with it. */
export function startsWith(path: Path, prefix: Path): boolean {
  return prefix.every((key, index) => path[index] === key);
}
