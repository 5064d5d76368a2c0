import type { JsonObject, JsonValue } from "../../kernel/json.ts";
import { type Answer, answerOfResolution, type LedgerEntry } from "../../ports/ledger-entry.ts";
import type { SagaRecords } from "../../ports/records.ts";
import { type SkipAnswers, skipAnswersOf } from "../../ports/saga-snapshot.ts";

/** One answer for each of these entries, given in the step that writes `revision`. */
export function answersFor(
  entries: readonly LedgerEntry[],
  { letters }: SagaRecords,
  answer: Answer,
  revision: number,
): SkipAnswers {
  const resolutions = new Map(letters.map(({ id, resolution }) => [id, resolution]));
  return Object.fromEntries(
    entries.map(({ step, key = step, deadLetterId = "" }) => {
      const replaces = answerOfResolution(resolutions.get(deadLetterId));
      return [key, { answer, revision, ...(replaces && { replaces }) }];
    }),
  );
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
