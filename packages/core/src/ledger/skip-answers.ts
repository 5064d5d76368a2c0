import type { JsonObject, JsonValue } from "../kernel/json.ts";
import { type Answer, answerOfResolution, type LedgerEntry } from "../ports/ledger-entry.ts";
import type { SagaRecords } from "../ports/records.ts";
import { type SkipAnswers, skipAnswersOf } from "../ports/saga-snapshot.ts";
import { parseRequestId } from "../sagas/request-id.ts";
import { isConfirmed } from "./ledger-standing.ts";

/** One answer for each of these entries, given in the step that writes `revision`. */
export function answersFor(
  entries: readonly LedgerEntry[],
  { letters }: SagaRecords,
  answer: Answer,
  revision: number,
  isStepSkipped = false,
): SkipAnswers {
  const resolutions = new Map(letters.map(({ id, resolution }) => [id, resolution]));
  return Object.fromEntries(
    entries.map((entry) => {
      const { step, key = step, deadLetterId = "" } = entry;
      const replaces = answerOfResolution(resolutions.get(deadLetterId));
      const facts = {
        ...(replaces && { replaces }),
        ...(isConfirmed(entry) && parseRequestId(key) && ({ hasSucceeded: true } as const)),
        ...(isStepSkipped && { isStepSkipped }),
      };
      return [key, { answer, revision, ...facts }];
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
