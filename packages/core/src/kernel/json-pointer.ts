/**
 * Split a JSON Pointer (RFC 6901) into unescaped reference tokens. The empty pointer has none and refers to the whole
 * document.
 */
export function pointerNames(pointer: string): readonly string[] {
  if (pointer === "") return [];
  return pointer
    .slice(1)
    .split("/")
    .map((name) => name.replaceAll("~1", "/").replaceAll("~0", "~"));
}

export function isPointer(text: string): boolean {
  return text === "" || text.startsWith("/");
}

/** Resolve a JSON Pointer. Returns undefined if the target does not exist. */
export function valueAt(value: unknown, pointer: string): unknown {
  let part = value;
  for (const name of pointerNames(pointer)) {
    if (typeof part !== "object" || part === null || !Object.hasOwn(part, name)) return undefined;
    part = (part as Readonly<Record<string, unknown>>)[name];
  }
  return part;
}
