// The copies of stored values that user code receives. It may change them, and only what it reads is copied.

import { cloneJson, isJsonObject, type JsonObject, type JsonValue, setProperty } from "./json.ts";
import { addLazyMember, lazyObject, type MemberSource } from "./lazy-members.ts";
import { copyHeld } from "./text-result.ts";

/**
 * A mutable copy. The value must not change afterwards.
 *
 * @param lazyDepth - the number of levels of objects whose members are copied only when they are read
 */
export function ownCopy<T extends JsonValue | undefined>(value: T, lazyDepth = 0): T {
  if (typeof value !== "object" || value === null) return value;
  const held = copyHeld(value);
  if (held !== undefined) return held as T;
  if (lazyDepth === 0 || !isJsonObject(value)) return cloneJson(value);
  const copy = lazyObject(new MemberCopies(value, lazyDepth - 1));
  for (const key of Object.keys(value)) {
    const part = value[key] as JsonValue;
    if (typeof part === "object" && part !== null) addLazyMember(copy, key);
    else setProperty(copy, key, part);
  }
  return copy as T;
}

/** Contexts through which `verify` records what code reads. Copying one would count as reading all of it. */
export const observedContexts: WeakSet<object> = new WeakSet();

/** A mutable copy of a context. Its members and each result are copied only when they are read, because most code reads few of them. */
export function copyOfContext<T extends JsonObject>(context: T): T {
  return observedContexts.has(context) ? context : ownCopy(context, 2);
}

/** A mutable copy of a saga's results, for which no text is parsed until it is read. */
export function copyResults(results: JsonValue): JsonValue {
  if (!isJsonObject(results)) return cloneJson(results);
  return Object.fromEntries(Object.entries(results).map(([step, one]) => [step, ownCopy(one)]));
}

class MemberCopies implements MemberSource {
  readonly #original: JsonObject;
  readonly #lazyDepth: number;
  #copies: Map<string, JsonValue | undefined> | undefined;

  constructor(original: JsonObject, lazyDepth: number) {
    this.#original = original;
    this.#lazyDepth = lazyDepth;
  }

  read(key: string): JsonValue | undefined {
    this.#copies ??= new Map();
    const copy = this.#copies.get(key) ?? ownCopy(this.#original[key], this.#lazyDepth);
    this.#copies.set(key, copy);
    return copy;
  }
}
