import type { Chart } from "../../../charts/chart.ts";
import { errorChainText } from "../../../dead-letters/error-chain.ts";
import type { Redactor } from "../../../kernel/redaction/redactor.ts";
import { graphOf } from "../../../operations/diagnosis/awaited-events.ts";
import { hasAcceptedCancellation } from "../../../operations/diagnosis/cancellation.ts";
import type { FailureFacts, Position } from "../../../operations/diagnosis/subject-facts.ts";
import {
  failureIn,
  reviewFailure,
  type StepFailure,
  stepsWithoutCompensation,
} from "../../../operations/failures/review-failure.ts";
import { labelItems } from "../../../operations/failures/review-items.ts";
import type { PastRequestLetter } from "../../../ports/records.ts";
import { type PastCallRow, toPastCall } from "../operations/find-past.ts";
import { findRevision } from "../operations/find-revision.ts";
import type { Sql } from "../sql.ts";

/** An instance that has ended in `failed` or `compensationFailed`. */
export interface FailedInstance extends Position {
  readonly revision: number;
  readonly chart: Chart;
  readonly snapshot: unknown;
  readonly calls: readonly PastCallRow[];
  readonly requestLetters: readonly PastRequestLetter[];
}

/** Why a saga failed and what it compensated, masked; undefined for any other machine. */
export async function readFailureFacts(
  sql: Sql,
  instance: FailedInstance,
  redactor: Redactor,
): Promise<FailureFacts | undefined> {
  const { chart, snapshot, revision } = instance;
  const calls = instance.calls.map(toPastCall);
  const last = failureIn(snapshot, calls);
  const review = reviewFailure(chart, snapshot, calls, instance.requestLetters);
  if (last === undefined || review === undefined) return undefined;
  const shown = (failure: StepFailure) => ({
    step: failure.step,
    error: errorChainText(failure, (text) => redactor.redactErrorText(text, snapshot)),
  });
  const { items, ...steps } = review;
  const facts = {
    ...steps,
    ...labelItems(steps, items),
    repeatable: stepsWithoutCompensation(chart),
  };
  if (last.reason !== "compensation") return { ...facts, ...shown(last) };
  // A compensation's failure overwrites the step's failure in the context, so read the previous revision.
  const before = await findRevision(sql, instance, revision - 1);
  const first = failureIn(before?.snapshot, calls);
  const isOfStep = first !== undefined && !["compensation", "cancelled"].includes(first.reason);
  return {
    ...facts,
    ...(isOfStep ? shown(first) : {}),
    ...(hasAcceptedCancellation(graphOf(chart), snapshot) && { isCancelled: true }),
    failedCompensation: shown(last),
  };
}
