import type { JsonObject, JsonValue } from "@sagascope/core";
import { isJsonObject, resolved } from "@sagascope/core/internal";

interface Pair<Value = JsonValue | undefined> {
  readonly before: Value;
  readonly after: Value;
}

/** Values up to this length are printed whole. */
const WHOLE_CHARS_MAX = 60;
/** How much unchanged text is kept on each side of the changed part of a longer value. */
const CONTEXT_CHARS = 20;

/**
 * The old and new value of a change, in parentheses; for two objects, those of each path that differs. Only text that
 * both values share is ever left out.
 */
export function changedValuesText(values: Pair, documents: Pair<JsonObject>): string {
  if (values.before === undefined || values.after === undefined) return "";
  const seen = new Map<JsonObject, Set<JsonObject>>();
  const differences = (pair: Pair, path: readonly string[]): string[] => {
    const before = resolved(documents.before, pair.before) ?? pair.before;
    const after = resolved(documents.after, pair.after) ?? pair.after;
    if (!isJsonObject(before) || !isJsonObject(after)) {
      if (JSON.stringify(before) === JSON.stringify(after)) return [];
      return [`${path.length === 0 ? "" : `${path.join(".")}: `}${pairText({ before, after })}`];
    }
    // References may form a cycle.
    if (seen.get(before)?.has(after)) return [];
    seen.set(before, (seen.get(before) ?? new Set()).add(after));
    const [one, other] = [new Map(Object.entries(before)), new Map(Object.entries(after))];
    return [...new Set([...one.keys(), ...other.keys()])].flatMap((key) =>
      differences({ before: one.get(key), after: other.get(key) }, [...path, key]),
    );
  };
  return ` (${differences(values, []).join("; ") || pairText(values)})`;
}

function pairText({ before, after }: Pair): string {
  const [one, other] = [JSON.stringify(before) ?? "absent", JSON.stringify(after) ?? "absent"];
  const shorter = Math.min(one.length, other.length);
  let [head, tail] = [0, 0];
  while (head < shorter && one[head] === other[head]) head += 1;
  while (head + tail < shorter && one.at(-1 - tail) === other.at(-1 - tail)) tail += 1;
  const excerpt = (text: string) => {
    if (text.length <= WHOLE_CHARS_MAX) return text;
    const [from, to] = [Math.max(0, head - CONTEXT_CHARS), text.length - tail + CONTEXT_CHARS];
    return `${from > 0 ? "…" : ""}${text.slice(from, to)}${to < text.length ? "…" : ""}`;
  };
  return `${excerpt(one)} → ${excerpt(other)}`;
}
