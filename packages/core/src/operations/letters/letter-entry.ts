import { keyOfLetter } from "../../ledger/entries/call-evidence.ts";
import type { SagaLedger } from "../../ledger/entries/saga-ledger.ts";
import { progressOf } from "../../ledger/entries/saga-progress.ts";
import { findKeyHistory } from "../../ledger/key-history.ts";
import { hasServiceResult } from "../../ledger/key-statements.ts";
import type { LedgerEntry } from "../../ports/ledger-entry.ts";
import type { LetterRecord, PastLetter } from "../../ports/records.ts";
import { missedEventKey, missedEventOf, requestOfLetter } from "../../ports/saga-work-keys.ts";
import { findStep, type ModelStep } from "../../sagas/saga-model.ts";
import { hasFailedToCompensate } from "../../sagas/saga-state.ts";
import { keyOfOwner, type RepairFacts } from "../commands/repair-facts.ts";
import { type Finding, finding } from "../findings.ts";

/** The ledger entry that an `unknown_outcome` dead letter is about. */
export interface LetterEntry extends SagaLedger {
  readonly letter: PastLetter;
  readonly entry: LedgerEntry;
  readonly step: ModelStep;
  /** Whether an attempt with the entry's key gave the saga a result. */
  readonly hasResult: boolean;
  /** The idempotency keys under which the entry's compensation has been called. */
  readonly undoKeys: readonly string[];
}

/** {@link letterEntryOf} for a dead letter's own saga. */
export function findLetterEntry(
  facts: RepairFacts,
  letter: LetterRecord,
  key?: string,
): LetterEntry | undefined {
  const read = facts.member(keyOfOwner(letter))?.read;
  return read && letterEntryOf(read, letter.id, key);
}

/**
 * Undefined if the dead letter is not that of an unknown outcome, or if its step no longer exists.
 *
 * @param key - the step's idempotency key or request id, if it is known
 */
export function letterEntryOf(
  read: SagaLedger,
  letterId: string,
  key?: string,
): LetterEntry | undefined {
  const { saga, instance, records, ledger } = read;
  const { calls, letters } = records;
  const letter = letters.find(({ id }) => id === letterId);
  const missed = letter && missedEventOf(letter);
  const sought = missed
    ? missedEventKey(missed)
    : letter && (key ?? requestOfLetter(letter)?.ofStep ?? keyOfLetter(calls, letter));
  const entry = ledger.find((one) => sought !== undefined && one.key === sought);
  const step = entry && findStep(saga, entry.step);
  if (letter === undefined || entry === undefined || step === undefined) return undefined;
  const hasResult =
    step.kind === "request"
      ? !entry.isSuperseded && progressOf(step, instance).result !== undefined
      : calls.some((call) => call.idempotencyKey === entry.key && hasServiceResult(call));
  const undoKeys = calls
    .filter(({ stepIdempotencyKey }) => stepIdempotencyKey === entry.key)
    .map(({ idempotencyKey }) => idempotencyKey);
  return { ...read, letter, entry, step, hasResult, undoKeys };
}

/** The dead letters of the entry's request. A late success gets a new one. */
export function requestLettersOf({ records, entry }: LetterEntry): readonly PastLetter[] {
  return records.letters.filter((one) => requestOfLetter(one)?.ofStep === entry.key);
}

/** Whether a replay of this dead letter has sent a compensating command that has had no reply. */
export function awaitsReply({ isSent, resolution }: PastLetter): boolean {
  return isSent === true && resolution !== "compensated";
}

/** What to do first, if the saga has yet to run the entry's compensation itself. */
export function whyOwed(found: LetterEntry): string | undefined {
  const { instance, entry, step, hasResult, records } = found;
  // A step whose result an operator has supplied is compensated too.
  const isSupplied =
    entry.item === undefined
      ? progressOf(step, instance).result !== undefined
      : records.calls.some((call) => call.isSupplied && call.idempotencyKey === entry.key);
  const isOwed =
    !entry.isSuperseded &&
    !entry.recorded &&
    step.compensation !== undefined &&
    (hasResult || isSupplied || step.compensation.isOnFailure) &&
    !progressOf(step, instance).hasPassedCompensation;
  if (!isOwed) return undefined;
  if (hasFailedToCompensate(instance)) return "resume the saga first";
  return instance.status === "active" ? "wait until the saga has ended" : undefined;
}

export function pendingFindings(found: LetterEntry | undefined): readonly Finding[] {
  const history = found && findKeyHistory(found.records, found.entry.key);
  const isOpen = history?.isAccepted || (history?.finding === "pending" && !history.hasSucceeded);
  const detail = "the provider has accepted the call, and may still finish it: first ask it again";
  return isOpen ? [finding("Open request", "warning", detail)] : [];
}
