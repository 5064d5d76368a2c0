// What a service says overrides what an operator said. These rules are the same for calls and requests.

import { LATE_COMPENSATION, LATE_SUCCESS_AFTER_UNDO } from "../../dead-letters/saga-errors.ts";
import type { LedgerEntry } from "../../ports/ledger-entry.ts";
import { awaitsOperator, isConfirmed, standingOf } from "../../ports/ledger-standing.ts";
import type { InstanceRecord, PastLetter } from "../../ports/records.ts";
import {
  findStepCall,
  firstRevisionOf,
  reusedKeysOf,
  runOf,
  skipAnswersOf,
} from "../../ports/saga-snapshot.ts";
import type { Judgement, UnknownOutcome } from "./report-unknown-outcome.ts";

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

/** Whether an operator has answered `undone`, even if a late success has since reopened the dead letter. */
export function wasUndoneByHand(entry: LedgerEntry | undefined): boolean {
  return entry?.answer === "undone" || entry?.error?.name === LATE_SUCCESS_AFTER_UNDO;
}

/**
 * Whether a replay or an operator has undone a dead letter's step. The ledger cannot tell which, because the answer
 * `undone` is stored as `compensated` if the key has been used again; see `planResolution`.
 */
export function wasUndoneThroughLetter(
  letter: Partial<Pick<PastLetter, "resolution" | "errorName">> | undefined,
): boolean {
  return letter?.resolution === "compensated" && letter.errorName !== LATE_COMPENSATION;
}

/** A step's refusal that its saga no longer waited for. Undefined unless an operator has settled the step differently. */
export function judgeLateRefusal(entry: LedgerEntry | undefined): Judgement | undefined {
  if (entry?.state !== "declared" || entry.answer === "no-effect" || isConfirmed(entry))
    return undefined;
  // The refusal may answer a further copy of a command whose first copy the operator saw take effect.
  const evidence = { kind: "late-refusal" } as const;
  return entry.answer === undefined ? { evidence, resolution: "failure reply" } : { evidence };
}

/** What a saga's ledger does not show of a late compensation. */
interface Circumstances {
  /** Whether it was sent in the knowledge of the step's late success. */
  readonly wasSentAfterSuccess: boolean;
  /** Whether an operator has answered in an ancestor that the whole saga was undone by hand. */
  readonly isUndoneAbove: boolean;
  /** Whether the entry's dead letter is resolved. The entry can still be `unknown`, while another compensation is in doubt. */
  readonly isLetterResolved: boolean;
  /** Whether that dead letter only says that the saga's own compensation has failed, and so advises another attempt. */
  readonly isLetterOfSaga?: boolean;
  /** Whether the entry's dead letter was settled by a compensation under another key, or by hand. */
  readonly isSecond?: boolean;
  /** Whether a replay sent it, and a restart has since sent a compensation under another key, which may yet succeed. */
  readonly isRepeated?: boolean;
  /** The revision of its call. A request has none. */
  readonly sentAt?: number;
}

/** A compensation's success that nothing waited for any more. Undefined if the ledger already shows all that is known. */
export function judgeLateCompensation(
  instance: InstanceRecord,
  entry: LedgerEntry,
  {
    wasSentAfterSuccess,
    isUndoneAbove,
    isLetterResolved,
    isLetterOfSaga,
    isSecond,
    isRepeated,
    sentAt,
  }: Circumstances,
): Judgement | undefined {
  const { state, key = "", deadLetterId, compensation } = entry;
  // The provider accepted the compensation, and a lookup has found that it then refused it.
  if (compensation?.source === "lookup" && compensation.error !== undefined) return undefined;
  if (entry.error?.name === LATE_COMPENSATION) {
    if (awaitsOperator(entry) && !isLetterResolved) return undefined;
    if (state === "undone" || !wasSentAfterSuccess) return { evidence: { kind: "undone-twice" } };
  }
  if (state === "undone" && deadLetterId !== undefined && !isSecond) return undefined;
  const skip = skipAnswersOf(instance.snapshot)?.[key];
  const answer = entry.answer ?? (deadLetterId === undefined ? skip?.answer : undefined);
  if (answer === "undone" || wasUndoneByHand(entry) || isUndoneAbove || isSecond)
    return { evidence: { kind: "undone-twice" } };
  if (isRepeated)
    return { evidence: { kind: wasSentAfterSuccess ? "undone-repeated" : "undone-unordered" } };
  if (isLetterOfSaga && isCalledAfter(instance, entry, skip?.revision))
    return { evidence: { kind: "undone-after-restart" } };
  // A compensation that ran before the step landed did nothing.
  if (isConfirmed(entry) && deadLetterId !== undefined && !wasSentAfterSuccess) {
    const isDecided = standingOf(entry) !== "cleared" && !awaitsOperator(entry);
    return isDecided ? { evidence: { kind: "undone-unordered" } } : undefined;
  }
  if (isReliedOn(instance, entry, skip?.revision)) {
    // A restarted saga that still runs forward has compensated nothing, so only this compensation has undone the step.
    const isTwice = state === "undone" && instance.phase !== "running";
    return { evidence: { kind: isTwice ? "undone-twice" : "undone-after-restart" } };
  }
  if (state === "undone") return undefined;
  // A restart has repeated the key since the compensation was sent, so its confirmation cannot settle the step.
  if (isCalledAfter(instance, entry, sentAt))
    return awaitsOperator(entry) && !isLetterResolved
      ? undefined
      : { evidence: { kind: "undone-unordered" } };
  return { evidence: { kind: "undone-late" }, resolution: "compensated" };
}

/** Whether a restart since this revision has used the entry's key again, and has then sent its own compensation. */
export function isCompensatedAfter(
  instance: InstanceRecord,
  entry: LedgerEntry,
  revision: number,
): boolean {
  const isRestarted = (runOf(instance.snapshot)?.number ?? 0) > revision;
  return (
    isRestarted &&
    !entry.isSuperseded &&
    entry.compensation !== undefined &&
    entry.state !== "applied"
  );
}

/** Whether an entry's open dead letter waits for a compensation. One that reports a late compensation does not. */
export function awaitsCompensation(entry: LedgerEntry): boolean {
  return awaitsOperator(entry) && entry.error?.name !== LATE_COMPENSATION;
}

/** Whether a restart has carried the entry's key over, so that the service's stored result stands for an effect. */
function isReliedOn(instance: InstanceRecord, entry: LedgerEntry, skippedAt?: number): boolean {
  const { status, snapshot } = instance;
  const { step, key = "", state, isSuperseded, isPending, compensation } = entry;
  if (reusedKeysOf(runOf(snapshot), step)?.includes(key)) return status === "active";
  if (isSuperseded) return false;
  const isInUse = state === "applied" || (isPending === true && compensation === undefined);
  return isCalledAfter(instance, entry, skippedAt) || isInUse;
}

/** Whether the current run first used the entry's key after this revision. */
function isCalledAfter(
  { snapshot }: InstanceRecord,
  { step, isSuperseded }: LedgerEntry,
  revision = Number.POSITIVE_INFINITY,
): boolean {
  return !isSuperseded && (firstRevisionOf(findStepCall(snapshot, step)) ?? 0) > revision;
}
