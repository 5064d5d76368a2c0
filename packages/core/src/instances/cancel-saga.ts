import type { CompiledMachine } from "../charts/compile-chart.ts";
import { CANCEL_EVENT } from "../envelope/event-names.ts";
import { isJsonObject, type JsonObject, type JsonValue } from "../kernel/json.ts";
import { cancellingMachineOf } from "../sagas/cancelling-machine.ts";
import { isIrreversible, type SagaModel, sagaOfMachine } from "../sagas/saga-model.ts";
import { SAGA_STATES } from "../sagas/saga-names.ts";
import { activeStageOf, hasRolledBack, isStepState } from "../sagas/saga-state.ts";
import { StepFailedError } from "./errors.ts";
import type { MachineEvent } from "./machine-events.ts";
import type { StepResult } from "./step-result.ts";

type Step = (machine: CompiledMachine, snapshot: JsonValue, event: MachineEvent) => StepResult;

/**
 * Whether a saga has accepted a cancellation. This is stored in the context, so that it survives a migration or a
 * resume.
 */
export function isCancelling(machine: CompiledMachine, snapshot: JsonValue): boolean {
  const { context } = snapshot as { readonly context?: JsonObject };
  return isJsonObject(context?.cancellation) && sagaOfMachine(machine) !== undefined;
}

/** Whether a step ends a saga as cancelled: it was cancelled, and all its compensations have succeeded. */
export function endsCancelled(machine: CompiledMachine, step: StepResult): boolean {
  return step.status === "done" && hasRolledBack(step) && isCancelling(machine, step.snapshot);
}

/**
 * Step a saga that is being cancelled, or that this event cancels; returns undefined otherwise. A saga that is already
 * compensating or cancelling ignores a cancel event.
 */
export function stepCancelling(
  machine: CompiledMachine,
  snapshot: JsonValue,
  event: MachineEvent,
  step: Step,
): StepResult | undefined {
  const isRequest = event.type === CANCEL_EVENT;
  if (isRequest === isCancelling(machine, snapshot)) return undefined;
  const saga = sagaOfMachine(machine);
  const request = isRequest ? cancellationOf(snapshot, event) : event;
  if (saga === undefined || request === undefined) return undefined;
  const result = step(cancellingMachineOf(machine, saga), snapshot, request);
  const completion =
    !isRequest &&
    endsIrreversibleStep(saga, result) &&
    completionOf(machine, snapshot, event, step);
  if (completion) return completion;
  // Add a suffix to the ids of transitions that the cancellation redirected, because in the stored chart the same ids
  // have different targets.
  const transitions = result.transitions.map((taken) =>
    isStepState(taken.from) && !isStepState(taken.to[0])
      ? { ...taken, id: `${taken.id}|cancel` }
      : taken,
  );
  return { ...result, transitions };
}

/** Whether a step leaves an irreversible step that succeeded, or the parallel group of one. */
function endsIrreversibleStep({ steps }: SagaModel, { exited, context }: StepResult): boolean {
  return steps.some(
    (one) =>
      isIrreversible(one) &&
      exited.includes(`${SAGA_STATES.steps}.${one.group ?? one.name}`) &&
      Object.hasOwn(context.results as JsonObject, one.name),
  );
}

/**
 * The step that the saga would take without its cancellation, if that completes it. Compensating instead would refund
 * what has just been delivered.
 */
function completionOf(
  machine: CompiledMachine,
  snapshot: JsonValue,
  event: MachineEvent,
  step: Step,
): StepResult | undefined {
  const { cancellation: _overruled, ...context } = (snapshot as JsonObject).context as JsonObject;
  try {
    const result = step(machine, { ...(snapshot as JsonObject), context }, event);
    return result.states.includes(SAGA_STATES.completed) ? result : undefined;
  } catch (error) {
    // The code of a later step threw. A cancelled saga does not need that step.
    if (error instanceof StepFailedError) return undefined;
    throw error;
  }
}

/** The cancel event that the saga had accepted in `before`, if `step` completes the saga nevertheless. */
export function overruledCancellation(
  machine: CompiledMachine,
  before: JsonValue,
  { entered }: StepResult,
): MachineEvent | undefined {
  if (!entered.includes(SAGA_STATES.completed) || !isCancelling(machine, before)) return undefined;
  const { cancellation } = (before as JsonObject).context as JsonObject;
  const { step: _step, ...payload } = cancellation as JsonObject;
  return { type: CANCEL_EVENT, payload };
}

/**
 * The cancel event, with the name of the saga's current step added; undefined if the saga has already left its steps.
 */
function cancellationOf(snapshot: JsonValue, { payload }: MachineEvent): MachineEvent | undefined {
  const step = activeStageOf((snapshot as JsonObject).value);
  if (step === undefined) return undefined;
  const reason = isJsonObject(payload) ? payload.reason : undefined;
  return { type: CANCEL_EVENT, payload: typeof reason === "string" ? { step, reason } : { step } };
}
