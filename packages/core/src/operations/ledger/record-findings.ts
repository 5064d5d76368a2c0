// Decides which ledger entries an operator may record as undone by hand. Used by the dry run and the diagnosis.

import { LATE_COMPENSATION } from "../../dead-letters/saga-errors.ts";
import type { SagaLedger } from "../../ledger/entries/saga-ledger.ts";
import { progressOf } from "../../ledger/entries/saga-progress.ts";
import {
  DISPOSITIONS,
  dispositionOf,
  entryLabel,
  leavesOf,
  remainsInEffect,
} from "../../ledger/ledger-standing.ts";
import type { LedgerEntry } from "../../ports/ledger-entry.ts";
import { findStep } from "../../sagas/saga-model.ts";
import { hasFailedToCompensate } from "../../sagas/saga-state.ts";
import { allows, type Finding, finding } from "../findings.ts";
import { awaitsReply, letterEntryOf, requestLettersOf } from "../letters/letter-entry.ts";
import { answerFindings, deliveryFindings } from "./answer-findings.ts";

/** The most entries that a refusal lists. */
const NAMED_MAX = 20;

/** The entries that a name refers to: the one with that key, or else those of that step or item. Those in effect are preferred. */
export function entriesNamed(ledger: readonly LedgerEntry[], name: string): readonly LedgerEntry[] {
  const withKey = ledger.filter(({ key }) => key === name);
  if (withKey.length > 0) return withKey;
  const ofStep = ledger.filter((entry) => entry.step === name || entryLabel(entry) === name);
  const inEffect = ofStep.filter(remainsInEffect);
  // The event that a wait took has no key, so the step's name must refer to it even if the step has other entries.
  const keyless = ofStep.filter(({ key }) => key === undefined);
  if (keyless.length > 0) return keyless;
  return inEffect.length > 0 ? inEffect : ofStep.slice(-1);
}

/** Check that `name` refers to one entry, and that this entry can be recorded as undone by hand. */
export function recordFindings(read: SagaLedger, name: string): readonly Finding[] {
  const entries = entriesNamed(read.ledger, name);
  const [entry] = entries;
  if (entry === undefined) return [finding("Entry", "refusal", whyUnknown(read.ledger, name))];
  if (entries.length > 1) {
    const why = `'${name}' has ${entries.length} entries in effect, so name one by its key: ${listOf(entries)}`;
    return [finding("Entry", "refusal", why)];
  }
  const why = whyNotRecordable(read, entry);
  if (why !== undefined) return [finding("Entry", "refusal", why)];
  const step = findStep(read.saga, entry.step);
  const isUndoOpen =
    awaitsReplayedUndo(read, entry) ||
    (entry.compensation !== undefined && entry.compensation.error?.name !== "Rejected");
  return [
    ...answerFindings("undone", [entry], "was undone by hand, so its compensation never runs"),
    ...deliveryFindings(step, entry, isUndoOpen),
  ];
}

/** Whether {@link recordFindings} allows the record. */
export function isRecordable(read: SagaLedger, name: string): boolean {
  return allows(recordFindings(read, name));
}

function whyNotRecordable(read: SagaLedger, entry: LedgerEntry): string | undefined {
  const { saga, instance } = read;
  const { recorded, child, item, compensation } = entry;
  const step = `step '${entryLabel(entry)}'`;
  if (!remainsInEffect(entry))
    return recorded && entry.answer === "undone"
      ? `${step} was already recorded as undone, by ${recorded.by} at ${recorded.at}`
      : `${step} is not in effect: it is ${DISPOSITIONS[dispositionOf(entry)].label}`;
  if (entry.error?.name === LATE_COMPENSATION)
    return `its service has confirmed the compensation of ${step}: resolve its dead letter instead`;
  const progress = progressOf(findStep(saga, entry.step) ?? { name: entry.step }, instance);
  const isCurrent = !entry.isSuperseded;
  // A resume skips a recorded `forEach` item. For a whole step it would send the compensating command again, so refuse that.
  if (isCurrent && item === undefined && progress.compensationFailure)
    if (hasFailedToCompensate(instance))
      return `the saga has stopped at the compensation of ${step}: skip that compensation with the answer 'undone' instead`;
  const isOpen =
    (isCurrent && instance.status === "active" && progress.isAtCompensation) ||
    (compensation !== undefined && (entry.isPending || entry.pending)) ||
    (entry.state === "unknown" && awaitsReplayedUndo(read, entry));
  if (isOpen)
    return `the compensation of ${step} is open, and may still undo it: wait until it has ended, or skip it with the answer 'undone'`;
  if (entry.isPending || entry.pending)
    return `a call of ${step} has not ended: wait for it, or cancel the saga`;
  const isLeftByChild =
    child && child.phase !== "completed" && child.ledger.some((one) => remainsInEffect(one));
  return isLeftByChild
    ? `the effects of ${step} are entries of the child saga ${child.machineId}/${child.subject}: name that saga instead`
    : undefined;
}

function awaitsReplayedUndo(read: SagaLedger, { deadLetterId }: LedgerEntry): boolean {
  const found = deadLetterId === undefined ? undefined : letterEntryOf(read, deadLetterId);
  return found !== undefined && requestLettersOf(found).some(awaitsReply);
}

function whyUnknown(ledger: readonly LedgerEntry[], name: string): string {
  const owner = leavesOf(ledger)
    .find(({ entry }) => entry.key === name)
    ?.path.at(-1);
  if (owner !== undefined)
    return `'${name}' is an entry of the child saga of step '${entryLabel(owner)}': name that saga instead`;
  const inEffect = ledger.filter(remainsInEffect);
  return inEffect.length === 0
    ? `the saga has no entry '${name}', and none of its entries is in effect`
    : `the saga has no entry '${name}'; these are in effect: ${listOf(inEffect)}`;
}

function listOf(entries: readonly LedgerEntry[]): string {
  const named = entries
    .slice(0, NAMED_MAX)
    .map((entry) => entryLabel(entry) + (entry.key === undefined ? "" : ` (${entry.key})`));
  const more = entries.length - named.length;
  return named.join(", ") + (more > 0 ? ` and ${more} more` : "");
}
