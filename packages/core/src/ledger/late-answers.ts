// What a service says overrides what an operator said. These rules are the same for calls and requests.

import { LATE_COMPENSATION } from "../dead-letters/saga-errors.ts";
import type { LedgerEntry } from "../ports/ledger-entry.ts";
import type { PastLetter } from "../ports/records.ts";
import { awaitsOperator, isConfirmed } from "./ledger-standing.ts";
import { type Judgement, reports, type UnknownOutcome } from "./outcome-reports.ts";
import { decideStep, type StepHistory } from "./step-history/step-decision.ts";
import { wasUndoneByHand } from "./step-history/undone-by-hand.ts";

/** A step's success that its saga no longer waited for. Reopening a dead letter discards its answer, which a replay needs to know of. */
export function judgeLateSuccess(entry: LedgerEntry | undefined): Judgement {
  return { evidence: { kind: wasUndoneByHand(entry) ? "late-after-undo" : "late" } };
}

/**
 * A step's success that a lookup has found. Unlike a late response, it does not suggest that the step took effect just now.
 * So it reopens nothing that was settled on the understanding that the step took effect.
 *
 * @param asResponse - what a late response would have reported
 */
export function judgeFinding(
  asResponse: UnknownOutcome,
  entry: LedgerEntry | undefined,
): UnknownOutcome | undefined {
  const isUndoing = entry?.isPending === true && entry.compensation !== undefined;
  const isAgreed = entry?.state === "undone" || entry?.answer === "kept" || wasUndoneByHand(entry);
  if (isUndoing || isAgreed || asResponse.evidence.kind === "overtaken") return undefined;
  return { ...asResponse, evidence: { kind: "found" } };
}

/** A step's refusal that its saga no longer waited for. Undefined unless an operator has settled the step differently. */
export function judgeLateRefusal(entry: LedgerEntry | undefined): Judgement | undefined {
  if (entry?.state !== "declared" || entry.answer === "no-effect" || isConfirmed(entry))
    return undefined;
  // The refusal may answer a further copy of a command whose first copy the operator saw take effect.
  const evidence = { kind: "late-refusal" } as const;
  return entry.answer === undefined ? { evidence, resolution: "failure reply" } : { evidence };
}

/**
 * A compensation's success that nothing waited for any more. Undefined if the ledger or the dead letter already shows it.
 *
 * @param history - with that success
 */
export function judgeLateUndo(
  history: StepHistory,
  entry: LedgerEntry,
  letters: readonly PastLetter[],
): Judgement | undefined {
  const { report: kind } = decideStep(history);
  const letter = letters.find(({ id }) => id === entry.deadLetterId);
  if (kind === "undone-twice") return { evidence: { kind } };
  if (kind === undefined || letter?.errorName === LATE_COMPENSATION) return undefined;
  if (kind === "undone-late")
    return entry.state === "undone" ? undefined : { evidence: { kind }, resolution: "compensated" };
  // The report of a late success says that no compensation has followed it.
  const isAsking =
    letter?.resolution === null && letter.source === "effect" && !reports(letter, "late");
  return kind === "undone-unordered" && isAsking ? undefined : { evidence: { kind } };
}

/** Whether an entry is `unknown` only because its open dead letter reports a confirmed compensation. */
export function isReportedUndone(entry: LedgerEntry): boolean {
  const isStepInFlight = entry.isPending === true && entry.compensation === undefined;
  return awaitsOperator(entry) && !awaitsCompensation(entry) && !isStepInFlight;
}

/** Whether an entry's open dead letter waits for a compensation. One that reports a late compensation does not. */
export function awaitsCompensation(entry: LedgerEntry): boolean {
  return awaitsOperator(entry) && entry.error?.name !== LATE_COMPENSATION;
}
