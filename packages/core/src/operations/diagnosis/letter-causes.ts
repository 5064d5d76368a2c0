import { isEarlyEvent } from "../../charts/reachability.ts";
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
import { isUndoneAgain, undoFindings } from "../letters/undo-findings.ts";
import { awaitedRoutes } from "./awaited-events.ts";
import type { FoundCause } from "./diagnosis.ts";
import type { LateEvent, Problem, ProblemOf } from "./explanation.ts";
import { findUnpaidWait, isPastReplay, type LetterRole } from "./letter-role.ts";
import { placeOfCall } from "./situation.ts";
import type { InstanceFacts, LetterFacts, RouteFacts } from "./subject-facts.ts";

/** A cause that lies in an instance itself, before the chain that leads there is added. */
export type OwnCause = Pick<FoundCause, "status" | "root" | "problem" | "actions">;

/** An open dead letter as a cause. */
export function letterCause(letter: LetterFacts, instance: InstanceFacts | undefined): OwnCause {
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
      : plain(letter, instance);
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
  if (role === "spent") return { hasMovedOn: true };
  const step = findUnpaidWait(letter, instance, routes);
  return step === undefined
    ? earlyEventStanding(routes, letter, instance)
    : { step, isUncompensated: true };
}

/** A dead letter as a note. */
export function toLateEvent(letter: LetterFacts, role: LetterRole): LateEvent {
  const { id: letterId, consumer, machineId = consumer, subject, reason = "" } = letter;
  const event = workOf(letter).replace(`xsm.${machineId}.`, "");
  return {
    machineId,
    subject,
    event,
    reason,
    letterId,
    ...(role === "spent" && { isSpent: true }),
  };
}

/** Why an early event cannot be replayed now: its instance has yet to reach the state that takes it, or never will. */
function earlyEventStanding(
  routes: readonly RouteFacts[],
  { reason, eventType }: LetterFacts,
  instance: InstanceFacts,
): Pick<ProblemOf<"dead-letter">, "isStillEarly" | "hasMovedOn"> {
  if (reason !== "early_event" && reason !== "no_instance") return {};
  const { machineId, status, chart, states } = instance;
  if (status !== "active") return { hasMovedOn: true };
  const own = routes.filter((route) => route.machineId === machineId && route.type === eventType);
  if (own.length === 0 || awaitedRoutes(own, instance).length > 0) return {};
  return own.some(({ event }) => isEarlyEvent(chart, states, event))
    ? { isStillEarly: true }
    : { hasMovedOn: true };
}

/** The service of a call's dead letter, whose event type is `invoke.<src>` or `action.<src>`. */
function workOf({ source, eventType }: LetterFacts): string {
  return source === "effect" ? eventType.replace(/^(invoke|action)\./, "") : eventType;
}

function plain(letter: LetterFacts, instance: InstanceFacts | undefined): Problem {
  const { id, source, reason, attempts, error, errorName, thrown, effectId } = letter;
  const ref = instance?.calls.find((call) => call.id === effectId)?.ref;
  const hasMoved = instance !== undefined && letter.revision !== instance.revision;
  const isPast = instance !== undefined && isPastReplay(letter, instance);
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
    ...(((reason === "dead_letter_state" && hasMoved) || isPast) && {
      hasMovedOn: true,
    }),
    ...(isPast && source === "effect" && letter.isInDoubt && { isInDoubt: true }),
    ...(reason === "no_instance" && instance !== undefined && { isEarly: true }),
    ...(reason === "instance_done" && instance?.status === "active" && { isFromEarlierRun: true }),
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
  const compensation = replayOf(letter, found);
  const isContradicted = entry?.isContradicted && isHeldBack(found);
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
