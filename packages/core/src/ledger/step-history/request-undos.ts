import { LATE_COMPENSATION } from "../../dead-letters/saga-errors.ts";
import type { JsonValue } from "../../kernel/json.ts";
import type { PastLetter } from "../../ports/records.ts";
import {
  findStepCall,
  firstRevisionOf,
  isDoubtedUndo,
  ownUndoOf,
  runOf,
  skipAnswersOf,
} from "../../ports/saga-snapshot.ts";
import { requestOfLetter } from "../../ports/saga-work-keys.ts";
import { hasResult } from "../../sagas/saga-state.ts";
import { reports } from "../outcome-reports.ts";
import type { Undo } from "./step-decision.ts";
import type { StoredStep, StoredUndos } from "./stored-step.ts";

type Sent = Pick<Undo, "key" | "outcome" | "isLate">;

/** The compensations of a request. It has no stored call, so only the snapshot and the dead letters record them. */
export function requestUndosOf(stored: StoredStep): StoredUndos {
  const { instance, records, entry, key, kept, confirms } = stored;
  const { snapshot, status } = instance;
  const letters = records.letters.filter((one) => requestOfLetter(one)?.ofStep === key);
  const replayed = letters.filter(({ sentOccurrence }) => sentOccurrence).map(replayOf);
  const own = ownOf(stored);
  const isCrossed = letters.some((one) => reports(one, "undone-unordered"));
  // Once an operator has skipped the first compensation, or a restart has replaced its id, only its report records it.
  const isFirstCrossed =
    isCrossed && (recordsFirstUndo(letters) || runOf(snapshot)?.openUndos?.includes(key));
  const crossedKey = isFirstCrossed ? `${key}:undo` : undefined;
  const isOwnLast =
    entry.compensation !== undefined && runOf(snapshot)?.isRestarted && own[0]?.key !== crossedKey;
  const all = isOwnLast ? [...replayed, ...own] : [...own, ...replayed];
  // A restarted saga may have repeated a replay's id.
  const distinct = all.filter(
    (one) => (all.find((same) => isBetter(same, one)) ?? all.findLast(hasKey(one.key))) === one,
  );
  const reported = withReports(distinct, letters, stored);
  const known = withConfirmation(reported, crossedKey);
  const sent = withConfirmation(known, confirms);
  const hasSucceededLate = letters.some(isAboutLateSuccess);
  const skip = skipAnswersOf(snapshot)?.[key];
  const hasSucceeded = hasResult(snapshot, entry.step) || skip?.hasSucceeded;
  const orderOf = (one: Sent): Undo["order"] => {
    const wasReported = one.isLate || !own.some(hasKey(one.key));
    if (kept && one.outcome === "confirmed" && one.key !== confirms && wasReported) return "before";
    if (one.key === `${key}:undo-late`) return "after";
    // The reply to a repeat may be the stored one of a command that preceded the step.
    const mayBeStored = entry.compensation !== undefined && isDoubtedUndo(snapshot, one.key);
    if (hasSucceededLate || mayBeStored) return "overtaken";
    return one.key === `${key}:undo` && hasSucceeded ? "after" : "unknown";
  };
  const calledAt = calledAtOf(snapshot, entry.step);
  const isInUse = hasResult(snapshot, entry.step) || (status === "active" && entry.isPending);
  const isRefused = !hasSucceededLate && letters.some((one) => reports(one, "reply-refused"));
  return {
    undos: sent.map((one) => ({
      ...one,
      order: orderOf(one),
      ...(isCrossed && (one.key === crossedKey || own.some(hasKey(one.key))) && { isCrossed }),
    })),
    isRefused: isRefused && kept === undefined,
    isReliedOn:
      entry.compensation === undefined &&
      (calledAt > (skip?.revision ?? calledAt) ||
        (isInUse === true && (isRefused || sent.length > 0))),
  };
}

/** The report of a kept request that a restart did not use has the same work key, but the request had succeeded in time. */
export function isAboutLateSuccess(letter: PastLetter): boolean {
  return requestOfLetter(letter)?.undo === "undo-late" && !reports(letter, "unused");
}

/**
 * Whether a request's dead letters prove that its first compensation, `:undo`, was confirmed. A report does not name its
 * command, so it proves nothing if it may be that of a replay.
 */
export function recordsFirstUndo(letters: readonly PastLetter[]): boolean {
  const timeout = letters.find((one) => requestOfLetter(one)?.undo === "undo-unconfirmed");
  if (timeout?.sentOccurrence) return false;
  return reports(timeout, "undone-late") || letters.some((one) => reports(one, "undone-unordered"));
}

function hasKey(key: string): (one: Sent) => boolean {
  return (one) => one.key === key;
}

function isBetter(one: Sent, than: Sent): boolean {
  return one.key === than.key && one.outcome === "confirmed";
}

/** The command that the replay of a dead letter has sent. */
function replayOf(letter: PastLetter): Sent {
  const { ofStep, undo } = requestOfLetter(letter) ?? {};
  const key = `${ofStep}:${undo}`;
  if (letter.resolution === "compensated") return { key, outcome: "confirmed" };
  if (letter.isSent) return { key, outcome: "open" };
  // A reply has given the dead letter a further occurrence.
  return { key, outcome: letter.errorName === "Rejected" ? "refused" : "assumed" };
}

/** The command that the saga has sent itself, if any. */
function ownOf({ instance: { snapshot }, entry, key: ofStep }: StoredStep): readonly Sent[] {
  const { compensation, isPending, step } = entry;
  const key = `${ofStep}:${ownUndoOf(runOf(snapshot), ofStep)}`;
  const skip = skipAnswersOf(snapshot)?.[ofStep];
  if (skip?.isCompensated) return [{ key, outcome: "confirmed" }];
  if (compensation === undefined)
    return skip && !skip.isStepSkipped ? [{ key, outcome: "open" }] : [];
  if (compensation.error?.name === "Rejected") return [{ key, outcome: "refused" }];
  const isSkipped = findStepCall(snapshot, step)?.compensationReply === "operator";
  return [{ key, outcome: compensation.error || isPending || isSkipped ? "open" : "confirmed" }];
}

/**
 * A dead letter does not say which command a late confirmation answered. If two had been sent by then, it has reported both.
 * It must not count for a later command, whose own confirmation would then be ignored as a duplicate.
 */
function withReports(
  sent: readonly Sent[],
  letters: readonly PastLetter[],
  stored: StoredStep,
): readonly Sent[] {
  const reported = letters
    .filter(({ errorName }) => errorName === LATE_COMPENSATION)
    .map((report) =>
      // After a replay, the confirmation of any other command would have been reported as a second one.
      report.sentOccurrence && reports(report, "undone-late")
        ? sent.find(hasKey(replayOf(report).key))
        : sent.find(
            (one) => one.outcome !== "refused" && !isSentAfter(one, report, letters, stored),
          ),
    );
  return sent.map((one) =>
    reported.includes(one) ? { ...one, outcome: "confirmed", isLate: true } : one,
  );
}

/** Whether a command is the `undo-late` that has followed a report, and so replaces the compensation that was reported. */
function isSentAfter(
  { key }: Sent,
  report: PastLetter,
  letters: readonly PastLetter[],
  { instance, entry, key: ofStep }: StoredStep,
): boolean {
  if (key !== `${ofStep}:undo-late`) return false;
  const reportedAt = report.revision ?? 0;
  const late = letters.find((one) => requestOfLetter(one)?.undo === "undo-late");
  // A late success supersedes the timeout's dead letter, which only a restart's copy of the request opens again.
  if (late !== undefined && late !== report && reportedAt <= (late.revision ?? 0)) return true;
  const isOfThisRun = !late?.sentOccurrence && entry.compensation !== undefined;
  return isOfThisRun && reportedAt < calledAtOf(instance.snapshot, entry.step);
}

function calledAtOf(snapshot: JsonValue, step: string): number {
  return firstRevisionOf(findStepCall(snapshot, step)) ?? 0;
}

function withConfirmation(sent: readonly Sent[], key: string | undefined): readonly Sent[] {
  if (key === undefined) return sent;
  const confirmed = { key, outcome: "confirmed", isLate: true } as const;
  return sent.some(hasKey(key))
    ? sent.map((one) => (one.key === key ? confirmed : one))
    : [confirmed, ...sent];
}
