import { maskKeptErrors } from "../instances/actors/error-masks.ts";
import { endsCancelled } from "../instances/cancel-saga.ts";
import { diffContext, snapshotContext } from "../instances/context-diff.ts";
import type { JsonValue } from "../kernel/json.ts";
import type { Plan } from "../planner/plan.ts";
import type { PlanEnvironment } from "../planner/plan-environment.ts";
import { publicationsOfStep } from "../planner/saga/saga-events.ts";
import type { InstanceRecord } from "../ports/records.ts";
import type { ReplayReport } from "./letters/replay-report.ts";

type StepDescription = Pick<
  ReplayReport,
  | "before"
  | "after"
  | "transitions"
  | "effects"
  | "publications"
  | "timers"
  | "contextChanges"
  | "error"
  | "machineVersion"
>;

/** Describe a plan's step for an operator: redacted, and without engine internals. */
export function describeStep(
  env: PlanEnvironment,
  machineId: string,
  instance: InstanceRecord | undefined,
  plan: Plan,
): StepDescription {
  const { step } = plan;
  const show = (value: JsonValue) => env.capture.shown.redact(value, machineId).value;
  const lookup =
    instance === undefined
      ? env.machines.current(machineId)
      : env.machines.version(machineId, instance.chartId);
  const isCancelled =
    step !== undefined && lookup.kind === "found" && endsCancelled(lookup.runtime.compiled, step);
  const publications =
    step !== undefined && lookup.kind === "found"
      ? publicationsOfStep(lookup.runtime, step)
      : step?.publications;
  return {
    transitions: step?.transitions ?? [],
    effects: (step?.effects ?? []).map(({ kind, src, ref }) => ({ kind, src, ref })),
    publications: (publications ?? []).map(({ type, data }) =>
      data === undefined ? { type } : { type, data: show(maskKeptErrors(data, step?.snapshot)) },
    ),
    timers: (step?.timers ?? []).map(({ label, delayMs }) => ({ label, delayMs })),
    contextChanges:
      step === undefined
        ? []
        : diffContext(
            show(snapshotContext(maskKeptErrors(instance?.snapshot))),
            show(maskKeptErrors(step.context, step.snapshot)),
          ),
    ...(lookup.kind === "found" ? { machineVersion: lookup.runtime.version } : {}),
    ...(instance === undefined
      ? {}
      : { before: { revision: instance.revision, states: instance.states } }),
    ...(step === undefined
      ? {}
      : { after: { states: step.states, status: isCancelled ? "cancelled" : step.status } }),
    ...(plan.error === undefined
      ? {}
      : { error: { name: plan.error.name, message: plan.error.message } }),
  };
}
