import { EVIDENCE_TEXTS, type LetterEvidence } from "../../dead-letters/evidence.ts";
import { reasonTextsOf } from "../../dead-letters/reasons.ts";
import { LATE_COMPENSATION } from "../../dead-letters/saga-errors.ts";
import { stepHistoryOf } from "../../ledger/step-history/step-history.ts";
import {
  ANSWER_RESOLUTIONS,
  ANSWERS,
  type Answer,
  answerOfResolution,
  MANUAL_RESOLUTIONS,
} from "../../ports/ledger-entry.ts";
import type { CommandRecord, LetterRecord } from "../../ports/records.ts";
import { findStepCall, firstRevisionOf, runOf, skipAnswersOf } from "../../ports/saga-snapshot.ts";
import { abandonedCallOf, missedEventOf, requestOfLetter } from "../../ports/saga-work-keys.ts";
import type { Settlement } from "../../ports/step-commit.ts";
import { lateReportFindings } from "../commands/late-report.ts";
import { keyOfOwner, type RepairFacts } from "../commands/repair-facts.ts";
import { type Finding, finding } from "../findings.ts";
import { answerFindings, deliveryFindings, successorOf } from "../ledger/answer-findings.ts";
import type { Proposal } from "./conclude.ts";
import {
  awaitsReply,
  findLetterEntry,
  type LetterEntry,
  letterEntryOf,
  pendingFindings,
  requestLettersOf,
  whyOwed,
} from "./letter-entry.ts";
import { lostTimeoutsOf } from "./lost-timeouts.ts";
import { releaseParent, type UndeliveredCommand } from "./parent-command-letter.ts";

/** Each completes "this records that step 'payment' …". */
const MISSED_EVENT_MEANINGS = {
  "no-effect": "missed an event that had no effect",
  kept: "missed an event whose effect stays",
  undone: "missed an event whose effect was undone by hand",
} as const satisfies Record<Answer, string>;

/** Resolve a dead letter without a replay. The operator handled it another way, and the reason records how. */
export function planResolution(
  facts: RepairFacts,
  { parameters }: CommandRecord,
  letter: LetterRecord,
  ofParent: UndeliveredCommand | undefined,
): Proposal {
  if (facts.newEvidence !== undefined) return leaveOpen(facts.newEvidence);
  const answer = ANSWERS.find((one) => one === parameters.answer);
  const isOfStep =
    (abandonedCallOf(letter) ?? requestOfLetter(letter) ?? missedEventOf(letter)) !== undefined;
  const isUndone = isOfStep && letter.errorName === LATE_COMPENSATION && answer !== "kept";
  const resolving = answer || isUndone ? undefined : reasonTextsOf(letter.reason).resolving;
  const { findings, settlements } = releaseParent(ofParent);
  const found = answer && isOfStep ? findLetterEntry(facts, letter) : undefined;
  // An answer holds only until its key is used again, so this one would not reach the ledger.
  const isOutdated = answer === "undone" && found !== undefined && isCalledSince(found);
  const manual = answer ? ANSWER_RESOLUTIONS[answer] : "resolved";
  const resolution = isUndone || isOutdated ? "compensated" : manual;
  const checks = answer === undefined ? [] : checkAnswer(facts, letter, isOfStep, found, answer);
  const uncorrected =
    "this only closes the report: first repeat the step by hand if it is still needed, or reverse a second compensation";
  const timers = lostTimeoutsOf(facts, letter);
  const timesOut =
    "the saga still waits at this step, so its timeout is set again: if that ends, the saga may compensate";
  return {
    findings: [
      ...lateReportFindings(facts),
      ...(timers.length > 0 ? [finding("Wait", "warning", timesOut)] : []),
      ...findings,
      ...checks,
      ...(isUndone ? [finding("Compensation", "warning", uncorrected)] : []),
    ],
    prepare: ({ warnings }) => ({
      prediction: {
        outcome: "processed",
        warnings: resolving ? [...warnings, `this ${resolving}`] : warnings,
      },
      perform: () => ({
        resolves: { resolution },
        writes: { timers, settlements: found ? replaceAnswers(found, resolution) : settlements },
        audit: { outcome: "resolved", ...(answer && { detail: { answer } }) },
      }),
    }),
  };
}

/** The operator chose the job's answer for other evidence. */
function leaveOpen(evidence: LetterEvidence): Proposal {
  const warnings = [`its evidence has changed since it was selected: ${EVIDENCE_TEXTS[evidence]}`];
  return {
    findings: [],
    prepare: () => ({
      prediction: { outcome: "evidence_changed", warnings },
      perform: () => ({ audit: { detail: { evidence } } }),
    }),
  };
}

/** A key can have several dead letters, and the ledger reads only one, so none that could outrank this answer may differ. */
export function replaceAnswers(found: LetterEntry, resolution: string): readonly Settlement[] {
  const { letter, entry, records } = found;
  const effects: readonly unknown[] = [ANSWER_RESOLUTIONS.kept, ANSWER_RESOLUTIONS.undone];
  return records.letters
    .filter((one) => effects.includes(one.resolution) && one.resolution !== resolution)
    .filter((one) => one !== letter && (one.revision ?? 0) >= (letter.revision ?? 0))
    .filter((one) => abandonedCallOf(one)?.step === abandonedCallOf(letter)?.step)
    .filter(({ id }) => letterEntryOf(found, id)?.entry === entry)
    .map(({ id }) => ({ kind: "letter-resolved", letterId: id, resolution }));
}

function checkAnswer(
  facts: RepairFacts,
  letter: LetterRecord,
  isOfStep: boolean,
  found: LetterEntry | undefined,
  answer: Answer,
): readonly Finding[] {
  if (!isOfStep)
    return refuse(
      "only the dead letter of an unknown outcome takes an answer: resolve this one without an answer",
    );
  const isSettled = letter.resolvedAt && !MANUAL_RESOLUTIONS.includes(letter.resolution ?? "");
  if (isSettled && !(answer === "kept" && found?.entry.isContradicted))
    return refuse(`the dead letter is settled already (${letter.resolution})`);
  const lookup = facts.member(keyOfOwner(letter))?.lookup;
  const isOfMachine = lookup?.kind === "found" && lookup.runtime.saga === undefined;
  if (isOfMachine && answer === "no-effect" && letter.errorName === "LateSuccess")
    return [
      finding(
        "Evidence",
        "refusal",
        "its service has reported that the call succeeded, so it took effect: answer that it is kept or was undone",
      ),
    ];
  return found === undefined
    ? [finding("Answer", "fine", "the answer is recorded on the dead letter")]
    : letterAnswerFindings(found, answer);
}

function refuse(why: string): readonly Finding[] {
  return [finding("Answer", "refusal", why)];
}

/** Check an answer to the dead letter of an unknown outcome. */
export function letterAnswerFindings(found: LetterEntry, answer: Answer): readonly Finding[] {
  const { letter, entry, step, ledger } = found;
  if (entry.recorded && entry.answer === "undone" && answer !== "undone")
    return refuse(`step '${entry.step}' was recorded as undone by hand, which is final`);
  if (entry.isContradicted && answer === "kept" && !entry.recorded) {
    const detail = `this records that step '${entry.step}' is in effect again, although its provider has refused or compensated it, so a running saga goes on: first repeat the step by hand`;
    return [finding("Evidence", "warning", detail)];
  }
  if (letter.errorName === LATE_COMPENSATION) {
    const fact = `its service has confirmed the compensation of step '${entry.step}'`;
    return answer === "undone"
      ? [finding("Evidence", "fine", fact)]
      : [finding("Evidence", "refusal", `${fact}: answer that it was undone`)];
  }
  if (entry.isPending) return refuse(`a call of step '${entry.step}' has not ended: wait for it`);
  const owed = whyOwed(found);
  if (owed !== undefined)
    return refuse(`the saga has yet to compensate '${entry.step}' itself: ${owed}`);
  if (answer !== "kept" && !entry.isMissed && reliesOnKeptKey(found))
    return refuse(
      `the saga was restarted with the kept key of step '${entry.step}', so this answer can no longer change: correct any difference in the service`,
    );
  const earlier = answerOfResolution(letter.resolution);
  if (answer === earlier && entry.declared === "undone" && (entry.answer ?? answer) !== answer)
    return refuse(`a later skip of the compensation of '${entry.step}' has replaced this answer`);
  const isUndoOpen = requestLettersOf(found).some(awaitsReply);
  const successor = answer === "kept" && successorOf(ledger, entry);
  const other = entry.isMissed ? "taken another event" : "run under another key";
  const twice = `step '${entry.step}' has also ${other}, so this keeps a duplicate`;
  const meaning = entry.isMissed ? MISSED_EVENT_MEANINGS[answer] : undefined;
  return [
    ...answerFindings(answer, [entry], meaning),
    ...(successor ? [finding("Duplicate", "warning", twice)] : []),
    ...(stepHistoryOf(found, entry).isRefused ? [] : deliveryFindings(step, entry, isUndoOpen)),
    ...pendingFindings(found),
  ];
}

/** Whether a restart has chosen the entry's key by the answer `kept`, and the saga may go on from that effect, or has. */
function reliesOnKeptKey({ instance, entry, letter }: LetterEntry): boolean {
  const { status, phase, snapshot } = instance;
  const ofLetter = answerOfResolution(letter.resolution);
  const ofSkip = skipAnswersOf(snapshot)?.[entry.key ?? ""];
  const isRestarted =
    (runOf(snapshot)?.number ?? 0) > Math.max(letter.revision ?? 0, ofSkip?.revision ?? 0);
  if ((ofLetter ?? (isRestarted ? ofSkip?.answer : undefined)) !== "kept") return false;
  if (status === "active") return true;
  // A dead letter that has opened since asks again, unless it only reports the success that a completed saga uses.
  if (letter.resolution === null)
    return phase === "completed" && isRestarted && letter.errorName !== "UnknownOutcome";
  return entry.answer === undefined || (phase === "completed" && isRestarted);
}

/** Whether the saga has had a result for the entry's key since the dead letter's latest occurrence. */
function isCalledSince({ instance, entry, letter, hasResult }: LetterEntry): boolean {
  const calledAt = firstRevisionOf(findStepCall(instance.snapshot, entry.step)) ?? 0;
  return hasResult && !entry.isSuperseded && calledAt > (letter.revision ?? calledAt);
}
