import { jsonTextOf } from "../../../instances/actors/tree-text.ts";
import { toArrayLiteral } from "../statement.ts";

/**
 * Memoized serialization. An instance and its history row share a snapshot, and similar steps share states and
 * transitions.
 */
export interface SharedTexts {
  json(value: unknown): string;
  /** Serialize strings as a PostgreSQL array literal. */
  list(values: readonly string[]): string;
}

/**
 * A cache for one batch of commits. A global WeakMap would be simpler, but costs more in garbage collection than it
 * saves.
 */
export function createSharedTexts(): SharedTexts {
  return { json: memoize(jsonTextOf), list: memoize(toArrayLiteral) };
}

function memoize<Value>(serialize: (value: Value) => string): (value: Value) => string {
  const texts = new Map<Value, string>();
  return (value) => {
    const known = texts.get(value);
    if (known !== undefined) return known;
    const text = serialize(value);
    texts.set(value, text);
    return text;
  };
}
