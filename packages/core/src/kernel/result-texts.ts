import type { JsonObject } from "./json.ts";
import type { PiecedText } from "./pieced-text.ts";

/** Shorter texts are cheaper to write again than to cache. */
const CACHED_LENGTH_MIN = 200;

/**
 * The JSON text of the results of calls, of a saga's large input, of each `context.results` that holds one, and of the context in a state's event.
 * The engine freezes them deeply, and each later context shares the results.
 */
export const cachedTexts: WeakMap<object, PiecedText> = new WeakMap();

/**
 * The JSON text of a call's result. A long text is cached.
 *
 * @param result - if it is frozen, it must be frozen deeply
 */
export function resultText(result: unknown): string {
  if (typeof result !== "object" || result === null) return JSON.stringify(result ?? null);
  const known = findCachedText(result);
  if (known !== undefined) return known;
  const text = JSON.stringify(result);
  if (text.length >= CACHED_LENGTH_MIN && Object.isFrozen(result)) cachedTexts.set(result, text);
  return text;
}

/** Whether a value's text is cached. Such a value is deeply frozen JSON, so it can be shared instead of copied. */
export function isCachedResult(value: unknown): value is JsonObject {
  return typeof value === "object" && value !== null && cachedTexts.has(value);
}

/** The cached text of a value, if it has one that is not in pieces. */
export function findCachedText(value: unknown): string | undefined {
  const known = cachedTexts.get(value as object);
  return typeof known === "string" ? known : undefined;
}
