import type { Publication, StepResult } from "../../instances/step-result.ts";
import { END_ROUND } from "../../sagas/rounds.ts";
import type { ModelStep } from "../../sagas/saga-model.ts";
import { stepEventType } from "../../sagas/saga-names.ts";
import { retryPrefix } from "../../sagas/saga-step.ts";
import type { MachineRuntime } from "../machines/machine-runtime.ts";

/**
 * A step's publications, with `willRetry` as the data of each `<saga>.<step>.failed`. It is not part of the chart, so
 * that instances on stored charts publish it too.
 */
export function publicationsOfStep(
  runtime: MachineRuntime,
  step: StepResult,
): readonly Publication[] {
  const { saga, compiled } = runtime;
  if (saga === undefined) return step.publications;
  return step.publications.map((publication) => {
    const { type, data } = publication;
    if (data !== undefined || !type.endsWith(".failed")) return publication;
    const failed = saga.steps.find(
      ({ name }) => type === stepEventType(compiled.id, name, "failed"),
    );
    if (failed === undefined) return publication;
    const endsRound = step.transitions.some(
      ({ from, actions }) => from === failed.state && actions.includes(END_ROUND),
    );
    return { ...publication, data: { willRetry: endsRound || willRetry(runtime, failed, step) } };
  });
}

/** Whether another attempt follows the failure that caused `step`. The last failure enters the retry state too. */
export function willRetry(
  { compiled }: MachineRuntime,
  failed: ModelStep,
  { states, context }: Pick<StepResult, "states" | "context">,
): boolean {
  if (failed.retryState === undefined || !states.includes(failed.retryState)) return false;
  const canRetry = compiled.logic.guards?.[`${retryPrefix(failed)}CanRetry`];
  return Boolean(canRetry?.({ context, event: undefined }, undefined));
}

/** The `.compensated` event of the step that a replay has undone, if there is one. */
export function compensatedByReplay(
  { compiled }: MachineRuntime,
  step: string | undefined,
): readonly Publication[] {
  return step === undefined
    ? []
    : [{ type: stepEventType(compiled.id, step, "compensated"), source: "transition" }];
}

/** The step without the `.compensated` event of the compensation whose call has this ref. */
export function withoutCompensated(
  runtime: MachineRuntime,
  step: StepResult,
  ref: string,
): StepResult {
  const name = runtime.saga?.compensations.find((one) => one.ref === ref)?.step;
  return name === undefined ? step : withoutStepEvent(runtime, step, name, "compensated");
}

/** The step without an event that would report what has not happened. */
export function withoutStepEvent(
  { compiled }: MachineRuntime,
  step: StepResult,
  name: string,
  what: "completed" | "compensated",
): StepResult {
  const type = stepEventType(compiled.id, name, what);
  return { ...step, publications: step.publications.filter((one) => one.type !== type) };
}
