import type { JsonObject, JsonValue } from "../../kernel/json.ts";
import type { Answer, LedgerEntry } from "../../ports/ledger-entry.ts";
import { type SkipAnswers, skipAnswersOf } from "../../ports/saga-snapshot.ts";

/** One answer for each of these entries, given in the step that writes `revision`. */
export function answersFor(
  entries: readonly LedgerEntry[],
  answer: Answer,
  revision: number,
): SkipAnswers {
  return Object.fromEntries(entries.map(({ step, key = step }) => [key, { answer, revision }]));
}

/** A saga's new snapshot with its answers, which no restart or rewind removes. */
export function withSkipAnswers(
  snapshot: JsonValue,
  before: JsonValue | undefined,
  added: SkipAnswers | undefined,
): JsonValue {
  const earlier = skipAnswersOf(before);
  if ((earlier ?? added) === undefined) return snapshot;
  return { ...(snapshot as JsonObject), answers: { ...earlier, ...added } };
}
