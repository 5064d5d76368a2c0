import { jsonTextOf } from "../../../instances/actors/tree-text.ts";
import type { PiecedText } from "../../../kernel/pieced-text.ts";
import type { StepCommit } from "../../../ports/step-commit.ts";
import { hasReferences, storedTextOf } from "../results/refer-to-results.ts";
import { toArrayLiteral } from "../statement.ts";

/**
 * Memoized serialization. An instance and its history row share a snapshot, and similar steps share states and
 * transitions.
 */
export interface SharedTexts {
  /** A snapshot may get references in place of its results. */
  json(value: unknown): PiecedText;
  /** The snapshot as its instance's row stores it. */
  ofInstance(instance: NonNullable<StepCommit["instance"]>): PiecedText;
  /** Serialize strings as a PostgreSQL array literal. */
  list(values: readonly string[]): string;
}

/**
 * A cache for one batch of commits. A global WeakMap would be simpler, but costs more in garbage collection than it
 * saves.
 *
 * @param finishedRefers - false while the previous release, which reads only whole finished instances, may use the database
 */
export function createSharedTexts(finishedRefers: boolean): SharedTexts {
  const json = memoize(storedTextOf);
  const wholeJson = memoize(jsonTextOf);
  return {
    json,
    ofInstance: ({ status, snapshot }) =>
      finishedRefers || status === "active" || !hasReferences(snapshot)
        ? json(snapshot)
        : wholeJson(snapshot),
    list: memoize(toArrayLiteral),
  };
}

function memoize<Value, Text>(serialize: (value: Value) => Text): (value: Value) => Text {
  const texts = new Map<Value, Text>();
  return (value) => {
    const known = texts.get(value);
    if (known !== undefined) return known;
    const text = serialize(value);
    texts.set(value, text);
    return text;
  };
}
