// A saga starts no further step while a provider contradicts a step that it relies on.

import { StepFailedError } from "../../instances/errors.ts";
import type { StepResult } from "../../instances/step-result.ts";
import { findContradicted } from "../../ledger/ledger-standing.ts";
import type { LedgerEntry } from "../../ports/ledger-entry.ts";
import type { InstanceRecord } from "../../ports/records.ts";
import { reliesOnOperator, runOf } from "../../ports/saga-snapshot.ts";
import { StepContradictedError } from "../errors.ts";
import type { MachineRuntime } from "../machines/machine-runtime.ts";
import type { PlanEnvironment } from "../plan-environment.ts";

/** Whether the plan of a saga's next transition needs its ledger. */
export function mayBeContradicted({ phase, snapshot }: InstanceRecord): boolean {
  return phase === "running" && reliesOnOperator(runOf(snapshot));
}

/** Why a running saga with this ledger starts no further step; undefined if it may. */
export function contradictionOf(
  ledger: readonly LedgerEntry[] | undefined,
): StepContradictedError | undefined {
  const found = ledger && findContradicted(ledger);
  if (found === undefined) return undefined;
  const steps = [...found.path, found.entry].map(({ step }) => step);
  return new StepContradictedError(steps.join(" › "));
}

/** The environment for planning the work of the saga with this ledger. */
export function withContradiction(
  env: PlanEnvironment,
  ledger: readonly LedgerEntry[] | undefined,
): PlanEnvironment {
  const contradiction = contradictionOf(ledger);
  return contradiction ? { ...env, contradiction } : env;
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
