/** Anything JSON can hold. Numbers are finite; objects hold no `undefined`. */
export type JsonValue = null | boolean | number | string | readonly JsonValue[] | JsonObject;

/** A JSON object. A key named `__proto__` is an own property like any other, never a prototype. */
export interface JsonObject {
  readonly [key: string]: JsonValue;
}

/**
 * The maximum nesting depth of a JSON value. `JSON.parse` accepts depths that overflow the stack in `JSON.stringify`
 * and in any recursive function, so this limit is checked first.
 */
export const MAX_JSON_DEPTH = 1_000;

/** Whether a JSON value is an object, neither an array nor `null`. */
export function isJsonObject(value: unknown): value is JsonObject {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}

/**
 * Whether any part of a value is nested deeper than `maxDepth`; the root has depth 0. Always true for cyclic values.
 *
 * Uses an explicit stack, since the input may be deep enough to overflow the call stack.
 */
export function jsonDepthExceeds(value: unknown, maxDepth: number): boolean {
  return someJson(value, (_part, depth) => depth > maxDepth);
}

/**
 * Whether `test` holds for any part of a value, at any depth. On a cyclic value it terminates only if `test` eventually
 * returns true.
 */
export function someJson(value: unknown, test: (part: unknown, depth: number) => boolean): boolean {
  const parts: unknown[] = [value];
  const depths: number[] = [0];
  while (parts.length > 0) {
    const part = parts.pop();
    const depth = depths.pop() ?? 0;
    if (test(part, depth)) return true;
    if (typeof part !== "object" || part === null) continue;
    for (const child of Object.values(part)) {
      parts.push(child);
      depths.push(depth + 1);
    }
  }
  return false;
}

/** A mutable deep copy, for passing JSON to user or third-party code. */
export function cloneJson<T extends JsonValue>(value: T): T {
  if (typeof value !== "object" || value === null) return value;
  if (Array.isArray(value)) return value.map(cloneJson) as unknown as T;
  const copy: Record<string, JsonValue> = { ...(value as JsonObject) };
  for (const key of Object.keys(copy)) {
    const part = copy[key] as JsonValue;
    if (typeof part === "object") copy[key] = cloneJson(part);
  }
  return copy as unknown as T;
}

/** Set an own property. Plain assignment to `__proto__` would change the prototype instead. */
export function setProperty(
  object: Record<string, JsonValue>,
  key: string,
  value: JsonValue,
): void {
  if (key !== "__proto__") object[key] = value;
  else
    Object.defineProperty(object, key, {
      value,
      enumerable: true,
      writable: true,
      configurable: true,
    });
}
