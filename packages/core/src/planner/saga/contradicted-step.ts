// A saga starts no further step while a provider, or an operator's record, contradicts a step that it relies on.

import { StepFailedError } from "../../instances/errors.ts";
import { stepInstance } from "../../instances/step.ts";
import { joinSteps, type StepResult } from "../../instances/step-result.ts";
import { findContradicted } from "../../ledger/ledger-standing.ts";
import { decideStep } from "../../ledger/step-history/step-decision.ts";
import { stepHistoryOf } from "../../ledger/step-history/step-history.ts";
import type { LedgerEntry } from "../../ports/ledger-entry.ts";
import type { InstanceRecord, PastLetter } from "../../ports/records.ts";
import { ownUndoOf, reliesOnOperator, runOf, stepCallsOf } from "../../ports/saga-snapshot.ts";
import { requestWorkKey } from "../../ports/saga-work-keys.ts";
import { requestsOf } from "../../sagas/chart-requests.ts";
import { parseRequestId } from "../../sagas/request-id.ts";
import { StepContradictedError } from "../errors.ts";
import type { MachineRuntime } from "../machines/machine-runtime.ts";
import type { PlanEnvironment } from "../plan-environment.ts";

/** Whether the plan of a saga's next transition needs its ledger. */
export function mayBeContradicted({ phase, snapshot }: InstanceRecord): boolean {
  // A completed saga can still be undone. Undos by hand since its completion appear only in its ledger, not in its run.
  if (phase === "completed") return stepCallsOf(snapshot) !== undefined;
  return (phase === "running" || phase === "compensating") && reliesOnOperator(runOf(snapshot));
}

/** Why a running saga with this ledger starts no further step; undefined if it may. */
export function contradictionOf(
  ledger: readonly LedgerEntry[] | undefined,
): StepContradictedError | undefined {
  const found = ledger && findContradicted(ledger);
  if (found === undefined) return undefined;
  const steps = [...found.path, found.entry].map(({ step }) => step);
  return new StepContradictedError(steps.join(" › "), found.entry.recorded !== undefined);
}

/** The environment for planning the work of the saga with this ledger and these dead letters. */
export function withContradiction(
  env: PlanEnvironment,
  instance: InstanceRecord | undefined,
  ledger: readonly LedgerEntry[] | undefined,
  letters: readonly PastLetter[] = [],
): PlanEnvironment {
  if (instance === undefined || ledger === undefined) return env;
  if (!mayBeContradicted(instance) && !ledger.some(({ recorded }) => recorded)) return env;
  const contradiction = instance.phase === "running" ? contradictionOf(ledger) : undefined;
  const saga = { instance, records: { calls: [], letters } };
  // Only the id of a replay is sent again, because a service applies it once. A new id could undo the step twice.
  const repeatsReplay = ({ key = "" }: LedgerEntry): boolean => {
    const undo = ownUndoOf(runOf(instance.snapshot), key);
    const id = undo === "undo" ? undefined : requestWorkKey({ ofStep: key, undo });
    return letters.some(({ workKey, sentOccurrence }) => workKey === id && sentOccurrence);
  };
  const requestsNotToUndo = ledger
    .filter(({ key }) => parseRequestId(key))
    .filter((one) =>
      one.recorded
        ? !one.isSuperseded
        : one.isContradicted &&
          (!repeatsReplay(one) || decideStep(stepHistoryOf(saga, one)).effect === "refused"),
    )
    .map(({ step }) => step);
  return { ...env, contradiction, requestsNotToUndo };
}

/** The event, in a saga's history, that passes over the compensation of a contradicted request. */
const NOTHING_TO_UNDO = "sagascope.nothingToUndo";

/** A step that goes on past the compensation of each contradicted request, as the worker does for a call, without its command. */
export function withoutContradictedUndos(
  env: PlanEnvironment,
  runtime: MachineRuntime,
  step: StepResult,
): StepResult {
  const { requestsNotToUndo = [] } = env;
  if (requestsNotToUndo.length === 0) return step;
  const request = requestsOf(runtime.compiled.chart).find(
    ({ step: name, isCompensation, dataField }) =>
      isCompensation &&
      requestsNotToUndo.includes(name) &&
      step.publications.some(({ dataFrom }) => dataFrom === dataField),
  );
  if (request === undefined) return step;
  const { dataField, success } = request;
  const publications = step.publications.filter(({ dataFrom }) => dataFrom !== dataField);
  if (success === undefined)
    return withoutContradictedUndos(env, runtime, { ...step, publications });
  const next = stepInstance(runtime.compiled, step.snapshot, { type: success, payload: {} });
  const transitions = next.transitions.map((one) =>
    one.event === success ? { ...one, event: NOTHING_TO_UNDO } : one,
  );
  return withoutContradictedUndos(
    env,
    runtime,
    joinSteps({ ...step, publications }, { ...next, transitions }),
  );
}

/**
 * A request's command is published by the transition that enters its step, so that transition must fail. A call is stopped by
 * the worker that would make it.
 *
 * @throws {StepFailedError} if the step starts a request of a contradicted saga
 */
export function refuseContradictedRequest(
  { contradiction }: PlanEnvironment,
  { machineId, saga }: MachineRuntime,
  { entered, publications }: StepResult,
  event: string,
): void {
  const isRequested =
    contradiction &&
    saga?.steps.some(
      (step) =>
        step.kind === "request" &&
        entered.includes(step.state) &&
        publications.some(({ dataFrom }) => dataFrom === step.request.dataField),
    );
  if (isRequested) throw new StepFailedError(machineId, event, "threw", contradiction);
}
