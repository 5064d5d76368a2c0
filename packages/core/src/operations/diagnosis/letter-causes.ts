import { adviseOn, reasonTextsOf } from "../../dead-letters/advise.ts";
import { isOutcomeReport, LATE_COMPENSATION } from "../../dead-letters/saga-errors.ts";
import { answersOf } from "../../ledger/key-statements.ts";
import { awaitsDecision, remainsInEffect } from "../../ledger/ledger-standing.ts";
import { reports } from "../../ledger/outcome-reports.ts";
import { decideStep } from "../../ledger/step-history/step-decision.ts";
import { stepHistoryOf } from "../../ledger/step-history/step-history.ts";
import { sagaModelOf } from "../../sagas/saga-model.ts";
import { allows } from "../findings.ts";
import { successorOf } from "../ledger/answer-findings.ts";
import { isHeldBack } from "../ledger/contradiction-findings.ts";
import {
  awaitsReply,
  type LetterEntry,
  letterEntryOf,
  requestLettersOf,
  whyOwed,
} from "../letters/letter-entry.ts";
import { describeEqualEvent, isUndoneAgain, undoFindings } from "../letters/undo-findings.ts";
import type { FoundCause } from "./diagnosis.ts";
import type { LateEvent, Problem, ProblemOf } from "./explanation.ts";
import { findUnpaidWait, type LetterRole, roleOf, standingIn } from "./letter-role.ts";
import { isAt } from "./place.ts";
import { placeOfCall } from "./situation.ts";
import type { InstanceFacts, LetterFacts, RouteFacts, SubjectFacts } from "./subject-facts.ts";

/** A cause that lies in an instance itself, before the chain that leads there is added. */
export type OwnCause = Pick<FoundCause, "status" | "root" | "problem" | "actions">;

/** An open dead letter as a cause. `routes` are needed only for an event that has an instance. */
export function letterCause(
  letter: LetterFacts,
  instance: InstanceFacts | undefined,
  routes: readonly RouteFacts[] = [],
): OwnCause {
  const root = `letter ${letter.id}`;
  if (letter.isRetrying)
    return {
      status: "running",
      root,
      problem: { kind: "call", src: workOf(letter), letterId: letter.id },
    };
  const problem =
    letter.reason === "unknown_outcome"
      ? unknownOutcome(letter, instance)
      : plain(letter, instance, routes);
  return { status: "blocked", root, problem };
}

/** What its role adds to a dead letter that blocks no instance. */
export function asideStanding(
  routes: readonly RouteFacts[],
  letter: LetterFacts,
  instance: InstanceFacts | undefined,
  role: LetterRole,
): Partial<ProblemOf<"dead-letter">> {
  if (instance === undefined)
    return role === "optional" && letter.reason === "no_instance" ? { isStray: true } : {};
  const step = findUnpaidWait(letter, instance, routes);
  return step === undefined ? {} : { step, isUncompensated: true };
}

/** The end of an unused event's note, by whether its data equals that of an earlier event of its type. */
const REPEAT_CLAUSES: Partial<Record<string, string>> = {
  equal: "; it is probably a repeat, because the instance has taken one with equal data",
  different: "; it is not a repeat, because the instance has taken one with other data",
};

/** A dead letter as a note. */
export function toLateEvent(facts: SubjectFacts, letter: LetterFacts): LateEvent {
  const { id: letterId, consumer, machineId = consumer, subject, reason = "" } = letter;
  const event = workOf(letter).replace(`xsm.${machineId}.`, "");
  const standing = standingIn(
    facts.routes,
    letter,
    facts.instances.find((one) => isAt(one)(letter)),
  );
  const { isFailure, isMistimed, label } = reasonTextsOf(reason);
  const { situation = label } = adviseOn({ ...letter, reason, eventName: "it" }, standing);
  const isSpent = roleOf(facts, letter) === "spent";
  const verdict = (isSpent && REPEAT_CLAUSES[letter.earlierEvents ?? ""]) || "";
  const why = (isFailure && !isMistimed ? label : situation) + verdict;
  return { machineId, subject, event, reason, why, letterId, ...(isSpent && { isSpent }) };
}

/** The service of a call's dead letter, whose event type is `invoke.<src>` or `action.<src>`. */
function workOf({ source, eventType }: LetterFacts): string {
  return source === "effect" ? eventType.replace(/^(invoke|action)\./, "") : eventType;
}

function plain(
  letter: LetterFacts,
  instance: InstanceFacts | undefined,
  routes: readonly RouteFacts[],
): Problem {
  const { id, source, reason, attempts, error, errorName, thrown, effectId } = letter;
  const ref = instance?.calls.find((call) => call.id === effectId)?.ref;
  const standing = standingIn(routes, letter, instance);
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
    standing,
    ...(standing.kind === "past" && source === "effect" && letter.isInDoubt && { isInDoubt: true }),
    ...(source === "envelope" && letter.isRetryRefused && { isRetryRefused: true }),
  };
}

function unknownOutcome(letter: LetterFacts, instance: InstanceFacts | undefined): Problem {
  const entry = instance?.ledger?.find(({ deadLetterId }) => deadLetterId === letter.id);
  const isReport = letter.hasNoCompensation || isOutcomeReport(letter.errorName);
  const found = instance?.reading && letterEntryOf(instance.reading, letter.id);
  const isFound = entry?.hasSucceeded && entry.source === "lookup";
  const history = found && stepHistoryOf(found, found.entry);
  // A finding replaces the error of a failed replay in the dead letter, but the next replay still repeats that one.
  const repeats = isFound && history && decideStep(history).repeats;
  const isRepeat = repeats && repeats.order !== "overtaken";
  const repeated = isRepeat ? entry.compensation?.error?.message : undefined;
  const replayError = isReport ? repeated : letter.error;
  const letters = found ? [...requestLettersOf(found), found.letter] : [];
  const isCopy = letter.earlierEvents === "equal";
  const compensation = isCopy ? "none" : replayOf(letter, found);
  const isContradicted = entry?.isContradicted && !entry.recorded && isHeldBack(found);
  return {
    kind: "unknown-outcome",
    ...(instance && placeOfCall(instance.chart, letter.ref)),
    letterId: letter.id,
    src: workOf(letter),
    key: entry?.key,
    error: entry?.error?.message,
    ...(replayError === undefined ? { report: letter.error } : { replayError }),
    ...(letter.isRetryRefused && { isRetryRefused: true }),
    ...(entry?.hasSucceeded &&
      !entry.compensation &&
      (letter.errorName === "LateSuccess" || (isFound && awaitsDecision(entry))) && {
        hasSucceeded: true,
      }),
    ...(instance &&
      !sagaModelOf(instance.chart) &&
      letter.errorName === "LateSuccess" && { hasSucceeded: true }),
    ...(isFound && { isFound: true }),
    ...(history?.isRefused &&
      !isContradicted &&
      compensation !== "confirmed" && { isRefused: true }),
    ...(reports(found?.letter, "result-lost") && { isResultLost: true }),
    ...(reports(found?.letter, "unused") && { isUnused: true }),
    ...(entry?.isMissed && { isMissed: true }),
    ...((isCopy || (found && describeEqualEvent(found))) && { mayBeRepeat: true }),
    ...(letter.earlierEvents === "reported" && { hasEqualLetter: true }),
    ...(entry?.followed && { isFollowed: true }),
    ...(isContradicted && { isContradicted }),
    ...(letters.flatMap(answersOf).at(-1) === "kept" && { wasKept: true }),
    ...(entry && successorOf(instance?.ledger ?? [], entry) && { isDuplicate: true }),
    ...(compensation === "none" && found && needsForce(found) && { needsForce: true }),
    compensation,
  };
}

function needsForce(found: LetterEntry): boolean {
  if (found.entry.child || !isUndoneAgain(found, stepHistoryOf(found, found.entry))) return false;
  return undoFindings(found).every(({ weight }) => weight !== "refusal");
}

/** What the dry run of a replay would find. */
function replayOf(
  { errorName, hasNoCompensation }: LetterFacts,
  found: LetterEntry | undefined,
): ProblemOf<"unknown-outcome">["compensation"] {
  if (errorName === LATE_COMPENSATION) return "confirmed";
  if (hasNoCompensation) return "none";
  if (found === undefined) return "available";
  if (whyOwed(found) !== undefined) return "owed";
  const { child, compensation } = found.entry;
  // A child that has ended without completing has run all the compensations that it has.
  if (child && child.phase !== "completed" && child.ledger.some(remainsInEffect)) return "none";
  if (requestLettersOf(found).some(awaitsReply)) return "sent";
  const findings = undoFindings(found);
  if (!allows(findings)) return "none";
  const hasRun = compensation === undefined ? findings.length > 0 : !compensation.error;
  return hasRun ? "repeats" : "available";
}
