import type { JsonObject, JsonValue } from "../../kernel/json.ts";
import type { Answer, LedgerEntry } from "../../ports/ledger-entry.ts";

/** An operator's answer. It holds until the saga calls the step with that key again, at a later revision. */
export type RecordedAnswer = {
  readonly answer: Answer;
  readonly revision: number;
  /** Set by a restart for a kept request that was compensated since. Nothing else records that after the restart. */
  readonly isCompensated?: true;
};

/**
 * The answers that operators gave when they skipped compensations or abandoned a pivot, by the key of the step's call, or
 * by the name of a step without one. Stored in the snapshot as `answers`.
 */
export type SkipAnswers = Readonly<Record<string, RecordedAnswer>>;

/** One answer for each of these entries, given in the step that writes `revision`. */
export function answersFor(
  entries: readonly LedgerEntry[],
  answer: Answer,
  revision: number,
): SkipAnswers {
  return Object.fromEntries(entries.map(({ step, key = step }) => [key, { answer, revision }]));
}

/** The answers recorded in a snapshot. */
export function skipAnswersOf(snapshot: unknown): SkipAnswers | undefined {
  return (snapshot as { readonly answers?: SkipAnswers } | null | undefined)?.answers;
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
