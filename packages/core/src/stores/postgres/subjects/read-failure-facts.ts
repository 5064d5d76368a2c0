import type { Chart } from "../../../charts/chart.ts";
import { errorChainText } from "../../../dead-letters/error-chain.ts";
import type { Redactor } from "../../../kernel/redaction/redactor.ts";
import type { FailureFacts, Position } from "../../../operations/diagnosis/subject-facts.ts";
import { failureIn, type StepFailure } from "../../../operations/failures/step-failure.ts";
import { ledgerOf } from "../../../operations/ledger/ledger-of.ts";
import { summarizeLedger } from "../../../operations/ledger/ledger-summary.ts";
import type { SagaPosition } from "../../../operations/ledger/saga-progress.ts";
import { isIrreversible, sagaModelOf } from "../../../sagas/saga-model.ts";
import { hasAcceptedCancellation } from "../../../sagas/saga-state.ts";
import { readSagaRecords } from "../instances/read-ledger.ts";
import type { SagaRecordsRow } from "../operations/find-past.ts";
import { findRevision } from "../operations/find-revision.ts";
import type { Sql } from "../sql.ts";

/** An instance that has ended in `failed` or `compensationFailed`. */
export interface FailedInstance extends Position, SagaPosition {
  readonly revision: number;
  readonly chart: Chart;
  readonly records: SagaRecordsRow;
}

/** Why a saga failed and what it compensated, masked; undefined for any other machine. */
export async function readFailureFacts(
  sql: Sql,
  instance: FailedInstance,
  redactor: Redactor,
): Promise<FailureFacts | undefined> {
  const { chart, snapshot, revision } = instance;
  const records = await readSagaRecords(sql, instance.records);
  const { calls } = records;
  const last = failureIn(snapshot, calls);
  const saga = sagaModelOf(chart);
  if (last === undefined || saga === undefined) return undefined;
  const shown = (failure: StepFailure) => ({
    step: failure.step,
    error: errorChainText(failure, (text) => redactor.redactErrorText(text, snapshot)),
  });
  const facts = {
    ...summarizeLedger(ledgerOf(saga, instance, records)),
    repeatable: saga.steps
      .filter((step) => isIrreversible(step) || step.child !== undefined)
      .map(({ name }) => name),
  };
  if (last.reason !== "compensation") return { ...facts, ...shown(last) };
  // A compensation's failure overwrites the step's failure in the context, so read the previous revision.
  const before = await findRevision(sql, instance, revision - 1);
  const first = failureIn(before?.snapshot, calls);
  const isOfStep = first !== undefined && !["compensation", "cancelled"].includes(first.reason);
  return {
    ...facts,
    ...(isOfStep ? shown(first) : {}),
    ...(hasAcceptedCancellation(snapshot) && { isCancelled: true }),
    failedCompensation: shown(last),
  };
}
