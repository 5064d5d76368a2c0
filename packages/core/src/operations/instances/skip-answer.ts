import { ownerOfCall } from "../../ledger/entries/ledger-of.ts";
import type { SagaLedger } from "../../ledger/entries/saga-ledger.ts";
import { progressOf } from "../../ledger/entries/saga-progress.ts";
import { remainsInEffect } from "../../ledger/ledger-standing.ts";
import { itemIndexOf } from "../../ports/item-groups.ts";
import type { Answer, LedgerEntry } from "../../ports/ledger-entry.ts";
import { findStep } from "../../sagas/saga-model.ts";
import { type Finding, finding } from "../findings.ts";
import { answerFindings, deliveryFindings } from "../ledger/answer-findings.ts";

/** The checks of a skip's answer, and what it is about. */
export interface SkipAnswer {
  readonly findings: readonly Finding[];
  readonly entries: readonly LedgerEntry[];
  /** Set if the skip passes over a step after the pivot, instead of a compensation. */
  readonly isStepSkipped?: true;
}

/**
 * Check the answer of a skip.
 *
 * @param ref - of the skipped call; for a request, the name of its step
 */
export function checkSkipAnswer(
  read: SagaLedger | undefined,
  ref: string,
  answer: Answer,
): SkipAnswer {
  const undone = read?.saga.compensations.find((one) => one.ref === ref)?.step;
  if (read && undone !== undefined) return checkCompensation(read, undone, answer);
  const owner = read && ownerOfCall(read.saga, { ref });
  if (read && owner && !owner.isCompensation && findStep(read.saga, owner.step)?.isAfterPivot)
    return checkStep(read, owner.step, itemIndexOf(ref), answer);
  return refuse(
    `only the compensation of a whole step, or a step after the pivot, takes an answer, and '${ref}' is neither: skip it without an answer`,
  );
}

function refuse(why: string): SkipAnswer {
  return { findings: [finding("Answer", "refusal", why)], entries: [] };
}

/** The answer is for the keys that the compensation has not undone. */
function checkCompensation(
  { saga, instance, ledger }: SagaLedger,
  name: string,
  answer: Answer,
): SkipAnswer {
  // An item that failed has its own dead letter, and the compensation of its `forEach` leaves it out.
  const covered = ledger.filter(
    ({ step, isSuperseded, item, compensation }) =>
      step === name && !isSuperseded && (item === undefined || compensation !== undefined),
  );
  // A compensation with `compensateOnFailure` also runs for a step that has failed, and may have had an effect.
  const remaining = covered.filter(
    (entry) => remainsInEffect(entry) || (entry.state === "assumed" && entry.compensation?.error),
  );
  const failed = covered.filter(
    ({ state, child }) => !child && (state === "refused" || state === "assumed"),
  );
  const entries = remaining.length > 0 ? remaining : failed;
  const step = findStep(saga, name);
  const { compensation, isPending } = entries[0] ?? {};
  const isRejected = step && progressOf(step, instance).compensationFailure?.type === "Rejected";
  // A late confirmation clears the compensation's error.
  const isUndoOpen = !isRejected && (compensation?.error !== undefined || isPending === true);
  return {
    findings: [
      ...answerFindings(answer, entries),
      ...deliveryFindings(step, entries[0], isUndoOpen),
    ],
    entries: entries.filter(({ state }) => state !== "refused"),
  };
}

/** A saga that has passed its pivot cannot go back, so it must be able to go on without a step. */
function checkStep(
  { saga, ledger }: SagaLedger,
  name: string,
  index: number | undefined,
  answer: Answer,
): SkipAnswer {
  const entries = ledger.filter(
    ({ step, item, isSuperseded }) => step === name && item === index && !isSuperseded,
  );
  const isPartlyDone = entries.some(({ child }) => child?.ledger.some(remainsInEffect));
  if (answer !== (isPartlyDone ? "kept" : "no-effect"))
    return refuse(
      isPartlyDone
        ? `the child saga of step '${name}' has left steps in effect: to go on with those, answer kept`
        : `step '${name}' can only be passed over as having had no effect: if it took effect, skip it with its result instead`,
    );
  const meaning = isPartlyDone ? "stays as far as its child saga came" : "had no effect";
  const detail = `the saga goes on without step '${name}', and later steps do not receive its service's result`;
  const isOpen = entries[0]?.error?.name !== "Rejected";
  return {
    findings: [
      ...answerFindings(answer, entries, meaning),
      finding("Step", "warning", detail),
      ...(isOpen ? deliveryFindings(findStep(saga, name), entries[0], false) : []),
    ],
    entries,
    isStepSkipped: true,
  };
}
