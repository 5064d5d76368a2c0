/**
 * Split a JSON Pointer (RFC 6901) into unescaped reference tokens. The empty pointer has none and refers to the whole
 * document.
 */
export function pointerNames(pointer: string): readonly string[] {
  if (pointer === "") return [];
  return pointer.slice(1).split("/").map(unescapePointerName);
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

/** Escape a property name for use as one segment of a JSON Pointer. */
export function escapePointerName(name: string): string {
  return name.replaceAll("~", "~0").replaceAll("/", "~1");
}

/** The property name that one segment of a JSON Pointer stands for. */
export function unescapePointerName(segment: string): string {
  return segment.replaceAll("~1", "/").replaceAll("~0", "~");
}
