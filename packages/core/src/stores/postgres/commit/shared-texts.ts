import { jsonTextOf } from "../../../instances/actors/tree-text.ts";
import { toArrayLiteral } from "../statement.ts";

/** Texts that are made once: an instance and its history hold the same snapshot, and like steps the same states and transitions. */
export interface SharedTexts {
  json(value: unknown): string;
  /** As an array literal. */
  list(values: readonly string[]): string;
}

/** For one batch of commits. A weak map for all of them would be simpler, and costs the collector more than it saves. */
export function createSharedTexts(): SharedTexts {
  return { json: onceEach(jsonTextOf), list: onceEach(toArrayLiteral) };
}

function onceEach<Value>(textOf: (value: Value) => string): (value: Value) => string {
  const texts = new Map<Value, string>();
  return (value) => {
    const known = texts.get(value);
    if (known !== undefined) return known;
    const text = textOf(value);
    texts.set(value, text);
    return text;
  };
}
