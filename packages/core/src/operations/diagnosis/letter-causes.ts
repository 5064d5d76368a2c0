import { isOutcomeReport, LATE_SUCCESS_AFTER_UNDO } from "../../dead-letters/saga-errors.ts";
import type { LedgerEntry } from "../../ports/ledger-entry.ts";
import { remainsInEffect } from "../../ports/ledger-standing.ts";
import { findStep, sagaModelOf } from "../../sagas/saga-model.ts";
import { hasFailedToCompensate } from "../../sagas/saga-state.ts";
import type { FoundCause } from "./diagnosis.ts";
import type { Problem, ProblemOf } from "./explanation.ts";
import { placeOfCall } from "./situation.ts";
import type { InstanceFacts, LetterFacts } from "./subject-facts.ts";

/** A cause that lies in an instance itself, before the chain that leads there is added. */
export type OwnCause = Pick<FoundCause, "status" | "root" | "problem" | "actions">;

/** An open dead letter as a cause. */
export function letterCause(letter: LetterFacts, instance: InstanceFacts | undefined): OwnCause {
  const problem =
    letter.reason === "unknown_outcome"
      ? unknownOutcome(letter, instance)
      : plain(letter, instance);
  return { status: "blocked", root: `letter ${letter.id}`, problem };
}

/** The service of a call's dead letter, whose event type is `invoke.<src>` or `action.<src>`. */
function workOf({ source, eventType }: LetterFacts): string {
  return source === "effect" ? eventType.replace(/^(invoke|action)\./, "") : eventType;
}

function plain(letter: LetterFacts, instance: InstanceFacts | undefined): Problem {
  const { id, source, reason, attempts, error, errorName, thrown, effectId } = letter;
  const ref = instance?.calls.find((call) => call.id === effectId)?.ref;
  const isTitle = reason === "dead_letter_state" && errorName === undefined;
  return {
    kind: "dead-letter",
    ...(instance && placeOfCall(instance.chart, ref)),
    letterId: id,
    source,
    reason,
    work: workOf(letter),
    ref,
    attempts,
    error: isTitle ? undefined : (thrown ?? error),
  };
}

function unknownOutcome(letter: LetterFacts, instance: InstanceFacts | undefined): Problem {
  const entry = instance?.ledger?.find(({ deadLetterId }) => deadLetterId === letter.id);
  const isReport = letter.hasNoCompensation || isOutcomeReport(letter.errorName);
  return {
    kind: "unknown-outcome",
    ...(instance && placeOfCall(instance.chart, letter.ref)),
    letterId: letter.id,
    src: workOf(letter),
    key: entry?.key,
    error: entry?.error?.message,
    ...(isReport ? { report: letter.error } : { replayError: letter.error }),
    compensation:
      letter.hasNoCompensation || letter.errorName === LATE_SUCCESS_AFTER_UNDO
        ? "none"
        : replayOf(entry, instance),
  };
}

function replayOf(
  entry: LedgerEntry | undefined,
  instance: InstanceFacts | undefined,
): ProblemOf<"unknown-outcome">["compensation"] {
  if (entry === undefined || instance === undefined) return "available";
  const { child, compensation, error, isSuperseded } = entry;
  // A child that has ended without completing has run all the compensations that it has.
  if (child && child.phase !== "completed" && child.ledger.some(remainsInEffect)) return "none";
  if (compensation !== undefined && compensation.error === undefined) return "repeats";
  const saga = sagaModelOf(instance.chart);
  const isCovered =
    error === undefined || (saga && findStep(saga, entry.step))?.compensation?.isOnFailure;
  const isUnfinished = instance.status === "active" || hasFailedToCompensate(instance);
  return isCovered && isUnfinished && !isSuperseded ? "owed" : "available";
}
