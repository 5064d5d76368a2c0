import {
  hasReturnedUnconfirmed,
  LATE_COMPENSATION,
  LATE_SUCCESS_AFTER_UNDO,
} from "../../dead-letters/saga-errors.ts";
import { progressOf } from "../../ledger/entries/saga-progress.ts";
import { leavesOf, standingOf } from "../../ledger/ledger-standing.ts";
import { reports } from "../../ledger/outcome-reports.ts";
import { decideStep, type StepHistory } from "../../ledger/step-history/step-decision.ts";
import { stepHistoryOf } from "../../ledger/step-history/step-history.ts";
import { isResultOf } from "../../planner/saga/missed-wait.ts";
import { keyOfStepCall } from "../../planner/saga/saga-calls.ts";
import { skipAnswersOf } from "../../ports/saga-snapshot.ts";
import { missedEventOf, requestOfLetter } from "../../ports/saga-work-keys.ts";
import { type Finding, finding } from "../findings.ts";
import { awaitsReply, type LetterEntry, requestLettersOf, whyOwed } from "./letter-entry.ts";

/** Check whether replaying an unknown outcome could undo its step twice, or could not undo it. */
export function undoFindings(found: LetterEntry | undefined): readonly Finding[] {
  if (found === undefined) return [];
  const { letter, entry, step, hasResult } = found;
  const { key = "" } = entry;
  if (letter.errorName === LATE_COMPENSATION) {
    const detail = `its service has confirmed a compensation of '${step.name}': resolve the dead letter instead`;
    return [finding("Earlier compensation", "forcible", detail)];
  }
  if (entry.recorded && entry.answer === "undone") {
    const detail = `'${step.name}' was recorded as undone by hand, so its compensation never runs`;
    return [finding("Earlier compensation", "refusal", detail)];
  }
  const owed = whyOwed(found);
  if (owed !== undefined) {
    const detail = `the saga has yet to compensate '${step.name}' itself, so a replay could undo it twice: ${owed}`;
    return [finding("Earlier compensation", "refusal", detail)];
  }
  if (isTakenOver(found, key)) {
    const detail = `the saga was restarted with the same idempotency key for '${step.name}', and relies on its effect: wait until the saga has ended, and resolve the dead letter if it completes`;
    return [finding("Compensation", "refusal", detail)];
  }
  if (
    found.records.calls.some(
      (call) => call.stepIdempotencyKey === key && hasReturnedUnconfirmed(call),
    )
  ) {
    const detail = `the compensation of '${step.name}' has run without the step's result, and its provider would only repeat its answer: check the provider, undo the step by hand, and resolve the dead letter with the answer 'undone'`;
    return [finding("Earlier compensation", "refusal", detail)];
  }
  if (entry.child !== undefined) return childFindings(found);
  const equalEvent = describeEqualEvent(found);
  if (equalEvent !== undefined) return [repeatedEventFinding(equalEvent)];
  const advice =
    "unless the service shows that the step is still in effect, resolve the dead letter instead";
  const skip = skipAnswersOf(found.instance.snapshot)?.[key];
  const isAnswered = skip?.answer === "undone" && !skip.isCompensated;
  if (isAnswered || entry.recorded || letter.errorName === LATE_SUCCESS_AFTER_UNDO) {
    const detail = `'${step.name}' was undone by hand, and a replay compensates it again: ${advice}`;
    return [finding("Earlier compensation", "forcible", detail)];
  }
  const history = stepHistoryOf(found, entry);
  if (isUndoneAgain(found, history)) {
    const detail = `another attempt of '${step.name}' has succeeded since its last compensation was sent, and a replay compensates it again under a new key: ${advice}`;
    return [finding("Earlier compensation", "forcible", detail)];
  }
  // The replay of a request can send only the id that belongs to its dead letter.
  const isRequest = step.kind === "request";
  const ownId = `${key}:${requestOfLetter(letter)?.undo}`;
  const repeated = isRequest ? ownId : decideStep(history).repeats?.key;
  const others = history.undos.filter((one) => one.key !== repeated && one.outcome !== "refused");
  if (requestLettersOf(found).some((one) => one.id !== letter.id && awaitsReply(one))) {
    const detail = `a compensation of '${step.name}' was sent and may still be delivered, so a replay could undo it twice: wait for its reply`;
    return [finding("Earlier compensation", "forcible", detail)];
  }
  if (entry.state !== "unknown" || entry.isPending || (repeated && !isRequest)) return [];
  if (others.some(({ outcome }) => outcome === "confirmed")) {
    // If another attempt gave the result, a service that honours the key did nothing for the late one.
    const detail = `'${step.name}' has been compensated once, and a replay compensates it again under another key: ${advice}`;
    return [
      finding(
        "Earlier compensation",
        hasResult && letter.errorName !== "UnknownOutcome" ? "forcible" : "warning",
        detail,
      ),
      ...skippedCommandFindings(found),
    ];
  }
  const detail = `a compensation of '${step.name}' failed, but may have taken effect, and a replay calls it under another key: ${advice}`;
  const isInDoubt = others.length > 0 && entry.compensation !== undefined;
  return [
    ...(isInDoubt ? [finding("Earlier compensation", "warning", detail)] : []),
    ...skippedCommandFindings(found),
  ];
}

/**
 * What became of another event with the type and data of a missed one, if the saga has used it or it has been undone. A
 * sender may have repeated one payment under a new id.
 */
export function describeEqualEvent(found: LetterEntry): string | undefined {
  const { saga, instance, ledger, records, letter, entry } = found;
  const missed = missedEventOf(letter);
  if (missed === undefined) return undefined;
  const isTaken = saga.steps.some((step) =>
    isResultOf(instance, step, progressOf(step, instance).result, missed),
  );
  if (isTaken) return "the saga has taken an event";
  // A second replay cannot compensate twice, because it reuses the idempotency key of the first.
  if (entry.compensation !== undefined) return undefined;
  const isUndone = records.letters
    .filter((one) => one !== letter && missedEventOf(one)?.dataDigest === missed.dataDigest)
    .map(({ id }) => ledger.find(({ deadLetterId }) => deadLetterId === id))
    .some((other) => other?.compensation !== undefined || other?.answer === "undone");
  return isUndone ? "an operator has undone another event" : undefined;
}

/** @param fact - what became of the other event */
export function repeatedEventFinding(fact: string): Finding {
  const detail = `${fact} with equal data, so this one may be a repeat: resolve the dead letter instead, unless its sender intended two events`;
  return finding("Duplicate", "forcible", detail);
}

/** Whether a further attempt of a call has succeeded since a replay compensated its late success. */
export function isUndoneAgain({ records }: LetterEntry, { undos }: StepHistory): boolean {
  const { key, outcome, order } = undos.at(-1) ?? {};
  return (
    outcome === "confirmed" &&
    order === "overtaken" &&
    records.calls.some((call) => call.idempotencyKey === key && call.replays?.isAfterSuccess)
  );
}

/** Skipping the compensation of a request does not withdraw its command, and neither does a restart. */
function skippedCommandFindings({ instance, entry, step }: LetterEntry): readonly Finding[] {
  if (step.kind !== "request" || step.compensation === undefined) return [];
  const skip = skipAnswersOf(instance.snapshot)?.[entry.key ?? ""];
  const isSkipped =
    (skip !== undefined && !skip.isStepSkipped && !skip.isCompensated) ||
    (!entry.isSuperseded && progressOf(step, instance).call?.compensationReply === "operator");
  const detail = `an operator skipped the saga's own compensation of '${step.name}', and a replay could undo the step twice if that command is still delivered: first check that it is in no queue`;
  return isSkipped ? [finding("Open request", "warning", detail)] : [];
}

/** Whether the saga repeats a call that an earlier run abandoned. That call may succeed late, before or during the new run. */
function isTakenOver({ instance, entry, step, hasResult }: LetterEntry, key: string): boolean {
  if (instance.status !== "active")
    return instance.phase === "completed" && hasResult && !entry.isSuperseded;
  const { reusedKeys, isAtStep, call } = progressOf(step, instance);
  if (reusedKeys.includes(key)) return true;
  if (!isAtStep) return false;
  return entry.item === undefined
    ? (call?.requestId ?? keyOfStepCall(instance, step.name)) === key
    : entry.isPending === true && entry.compensation === undefined;
}

/** A child that has ended without completing runs no further compensation. */
function childFindings({ entry: { child }, letter }: LetterEntry): readonly Finding[] {
  if (child?.phase !== "compensated" && child?.phase !== "cancelled") return [];
  const remaining = leavesOf(child.ledger).filter(({ entry }) => standingOf(entry) !== "cleared");
  const left = remaining.filter(({ entry }) => entry.state !== "declared");
  const kept = remaining.filter(({ entry }) => entry.answer === "kept");
  const steps = [...new Set([...left, ...kept].map(({ entry }) => entry.step))].join("', '");
  if (steps === "") return [];
  const outcome = left.length > 0 ? "this fails" : "this undoes nothing";
  const detail = `the child saga '${child.machineId}' has ended and will not compensate '${steps}', so ${outcome}: check that in its service, then resolve the dead letter with an answer`;
  return [finding("Child", reports(letter, "unused") ? "refusal" : "warning", detail)];
}
