import { answersFor } from "../../planner/saga/skip-answers.ts";
import { remainsInEffect } from "../../ports/ledger-standing.ts";
import type { SagaRecords } from "../../ports/records.ts";
import type { SkipAnswers } from "../../ports/saga-snapshot.ts";
import { type Finding, finding } from "../findings.ts";
import { answerFindings } from "../ledger/answer-findings.ts";
import { ledgerOf } from "../ledger/ledger-of.ts";
import type { ActionContext } from "./action-context.ts";
import type { SkipAction } from "./instance-action.ts";

/** The checks of a skip's answer, and what it records. */
export interface SkipAnswer {
  readonly findings: readonly Finding[];
  readonly answers?: SkipAnswers;
}

/**
 * Apply a skip's answer to the keys that the skipped compensation has not undone.
 *
 * @param ref - of the skipped call
 */
export function planSkipAnswer(
  { action: { answer }, instance, lookup }: ActionContext<SkipAction>,
  ref: string | undefined,
  records: SagaRecords | undefined,
): SkipAnswer {
  if (answer === undefined || ref === undefined) return { findings: [] };
  const saga = lookup.kind === "found" ? lookup.runtime.saga : undefined;
  const step = saga?.compensations.find((one) => one.ref === ref)?.step;
  if (saga === undefined || step === undefined || records === undefined) {
    const why = `only the compensation of a whole step takes an answer, and '${ref}' is none`;
    return { findings: [finding("Answer", "refusal", why)] };
  }
  // An item that failed has its own dead letter, and the compensation of its `forEach` leaves it out.
  const entries = ledgerOf(saga, instance, records).filter(
    (entry) =>
      entry.step === step &&
      !entry.isSuperseded &&
      remainsInEffect(entry) &&
      (entry.item === undefined || entry.compensation !== undefined),
  );
  return {
    findings: answerFindings(answer, entries),
    answers: answersFor(entries, records, answer, instance.revision + 1),
  };
}
