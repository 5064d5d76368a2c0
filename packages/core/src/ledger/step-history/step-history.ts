// The stored records of a step's key and of its compensations, from every release, in one form for calls and requests.

import { ANSWER_RESOLUTIONS, type LedgerEntry } from "../../ports/ledger-entry.ts";
import type { PastLetter } from "../../ports/records.ts";
import { reusedKeysOf, runOf, skipAnswersOf } from "../../ports/saga-snapshot.ts";
import { parseRequestId } from "../../sagas/request-id.ts";
import { callUndosOf } from "./call-undos.ts";
import { requestUndosOf } from "./request-undos.ts";
import type { StepHistory } from "./step-decision.ts";
import type { StepNews, StoredSaga, StoredStep } from "./stored-step.ts";
import { wasUndoneByHand, wasUndoneThroughLetter } from "./undone-by-hand.ts";

/** The history of a ledger entry. */
export function stepHistoryOf(
  { instance, records }: StoredSaga,
  entry: LedgerEntry,
  { confirms, isUndoneAbove = false }: StepNews = {},
): StepHistory {
  const { key = "", step, deadLetterId, isSuperseded } = entry;
  const { status, snapshot } = instance;
  const letter = records.letters.find(({ id }) => id === deadLetterId);
  const kept = letter?.resolution === ANSWER_RESOLUTIONS.kept ? letter : undefined;
  const stored = { instance, records, entry, key, kept, confirms };
  const isRequest = parseRequestId(key) && !records.calls.some((one) => one.idempotencyKey === key);
  const { undos, isRefused, isReliedOn } = (isRequest ? requestUndosOf : callUndosOf)(stored);
  // A restart records a compensated request in the form of an answer.
  const skip = deadLetterId === undefined ? skipAnswersOf(snapshot)?.[key] : undefined;
  const isConfirmed = undos.some((one) => one.outcome === "confirmed" && one.key !== confirms);
  const isStillToRun = reusedKeysOf(runOf(snapshot), step)?.includes(key);
  return {
    undos,
    isRefused,
    isUndoneByHand:
      isUndoneAbove ||
      wasUndoneByHand(entry) ||
      (skip?.answer === "undone" && !skip.isCompensated) ||
      (confirms !== undefined && !isConfirmed && isUnexplained(letter, stored)),
    isReliedOn: isStillToRun
      ? status === "active"
      : (isReliedOn || entry.recorded !== undefined) && !isSuperseded,
  };
}

/** Whether a dead letter was closed as compensated, although no replay of it has succeeded; see {@link wasUndoneThroughLetter}. */
function isUnexplained(letter: PastLetter | undefined, { records, entry }: StoredStep): boolean {
  return (
    entry.child === undefined &&
    wasUndoneThroughLetter(letter) &&
    !letter?.sentOccurrence &&
    !records.calls.some(
      ({ replays, status }) => replays?.workKey === letter?.workKey && status === "done",
    )
  );
}
