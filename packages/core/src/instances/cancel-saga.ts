import type { CompiledMachine } from "../charts/compile-chart.ts";
import { transitionEventType } from "../charts/graph.ts";
import { UNDONE_ENDING } from "../charts/publish-declaration.ts";
import { CANCEL_EVENT, isCancelOrUndo, UNDO_EVENT } from "../envelope/event-names.ts";
import { isJsonObject, type JsonObject, type JsonValue } from "../kernel/json.ts";
import { valueAt } from "../kernel/json-pointer.ts";
import { cancellingMachineOf } from "../sagas/cancelling-machine.ts";
import { isIrreversible, type SagaModel, sagaOfMachine } from "../sagas/saga-model.ts";
import { SAGA_STATES } from "../sagas/saga-names.ts";
import {
  activeStageOf,
  hasAcceptedUndo,
  hasResult,
  hasRolledBack,
  isStepState,
  isUndoneAfterCompletion,
} from "../sagas/saga-state.ts";
import { deferredEventsOf, withDeferred } from "./deferred-events.ts";
import { StepFailedError } from "./errors.ts";
import type { MachineEvent } from "./machine-events.ts";
import { joinSteps, type StepResult } from "./step-result.ts";

type Step = (machine: CompiledMachine, snapshot: JsonValue, event: MachineEvent) => StepResult;

/**
 * Whether a saga has accepted a cancellation. This is stored in the context, so that it survives a migration or a
 * resume.
 */
export function isCancelling(machine: CompiledMachine, snapshot: JsonValue): boolean {
  const { context } = snapshot as { readonly context?: JsonObject };
  return isJsonObject(context?.cancellation) && sagaOfMachine(machine) !== undefined;
}

/** Whether a saga was cancelled because its `cancelAfterMs` elapsed. */
export function isCancelledAsOverdue(snapshot: JsonValue): boolean {
  const { context } = snapshot as { readonly context?: JsonObject };
  return isJsonObject(context?.cancellation) && context.cancellation.isOverdue === true;
}

/** Whether a step ends a saga as cancelled: it was cancelled, and all its compensations have succeeded. */
export function endsCancelled(machine: CompiledMachine, step: StepResult): boolean {
  return step.status === "done" && hasRolledBack(step) && isCancelling(machine, step.snapshot);
}

/**
 * Why it is too late to cancel or undo a saga: it has passed its pivot, or has completed with an irreversible step.
 * Undefined if it is not.
 *
 * @param isUndo - whether this is an undo, which a step with `compensate: false` does not block
 */
export function whyTooLate(
  saga: SagaModel,
  snapshot: JsonValue,
  isUndo = false,
): string | undefined {
  if (saga.pivot && hasPassedPivot(saga, snapshot))
    return `the saga has passed its pivot '${saga.pivot.name}', so it only goes forward`;
  if ((snapshot as JsonObject).value !== SAGA_STATES.completed) return undefined;
  const done = saga.steps.filter((one) => hasResult(snapshot, one.name));
  const last = done.at(-1);
  const kept = done.find(
    (one) =>
      isIrreversible(one) &&
      !(isUndo && one.mayRemain) &&
      (one.group ?? one.name) === (last?.group ?? last?.name),
  );
  return kept && `the saga has completed, and its last step '${kept.name}' has no compensation`;
}

/** Whether a saga's pivot has succeeded, or the saga is at a later step. */
export function hasPassedPivot({ pivot, steps }: SagaModel, snapshot: JsonValue): boolean {
  const stage = activeStageOf((snapshot as JsonObject).value);
  // A migration can put a saga after the pivot without the pivot's result.
  const isBeyond = steps.some((one) => one.isAfterPivot && (one.group ?? one.name) === stage);
  return pivot !== undefined && (isBeyond || hasResult(snapshot, pivot.name));
}

/** Whether the success of a running step would pass the pivot or complete the saga, in spite of its cancellation. */
export function mayOverruleCancellation({ steps }: SagaModel, states: readonly string[]): boolean {
  return steps.some((step, at) => {
    const isRunning = [step.state, step.retryState].some((path) =>
      states.some((state) => `${state}.`.startsWith(`${path}.`)),
    );
    const mayBeLast = steps
      .slice(at + 1)
      .every(
        (later) =>
          later.choiceState || later.betweenRoundsOf || (later.group && later.group === step.group),
      );
    // In a `parallel` group, the irreversible step may be one that has already succeeded.
    const stage = steps.filter((one) => one === step || (one.group && one.group === step.group));
    return isRunning && (step.isPivot || (mayBeLast && stage.some(isIrreversible)));
  });
}

/**
 * Step a saga that is being cancelled, or that this event cancels; returns undefined otherwise. A saga that is already
 * compensating or cancelling, or has passed its pivot, ignores a cancel event.
 */
export function stepCancelling(
  machine: CompiledMachine,
  snapshot: JsonValue,
  event: MachineEvent,
  step: Step,
): StepResult | undefined {
  const isRequest = isCancelOrUndo(event.type);
  const isUndo = isUndoEvent(event);
  const extendsCancellation =
    event.scope === "abandon-pivot" || (isUndo && !hasAcceptedUndo(snapshot));
  if (isRequest === isCancelling(machine, snapshot) && !extendsCancellation) return undefined;
  const saga = sagaOfMachine(machine);
  const request = isRequest ? cancellationOf(snapshot, event) : event;
  if (saga === undefined || request === undefined) return undefined;
  // Only a cancellation is checked here. `decideUndo` has checked an undo against the ledger, which includes undos by hand.
  if (event.type === CANCEL_EVENT && whyTooLate(saga, snapshot, isUndo) !== undefined)
    return undefined;
  const beginsUndo = isUndo && (snapshot as JsonObject).value === SAGA_STATES.completed;
  const wasCompleted = beginsUndo || isUndoneAfterCompletion(snapshot);
  // Drop the deferred events, because they became dead letters when the saga completed.
  const kept = beginsUndo ? withDeferred({ snapshot }, []).snapshot : snapshot;
  const from =
    beginsUndo || event.scope === "undo" ? { ...(kept as JsonObject), status: "active" } : kept;
  const result = step(cancellingMachineOf(machine, saga, wasCompleted), from, request);
  if (wasCompleted) return withUndoneEnding(machine, result);
  if (saga.pivot && whyTooLate(saga, result.snapshot) !== undefined)
    return step(machine, withoutCancellation(snapshot), event);
  const completion =
    !isRequest &&
    endsIrreversibleStep(saga, result) &&
    completionOf(machine, snapshot, event, step);
  if (completion) {
    const isUndoDue = hasAcceptedUndo(snapshot) && !whyTooLate(saga, completion.snapshot, true);
    const undo = {
      type: UNDO_EVENT,
      payload: valueAt(snapshot, "/context/cancellation") as JsonValue,
    };
    const undone = isUndoDue && stepCancelling(machine, completion.snapshot, undo, step);
    return undone
      ? withDeferred(joinSteps(completion, undone), deferredEventsOf(completion.snapshot))
      : completion;
  }
  // Add a suffix to the ids of transitions that the cancellation redirected, because in the stored chart the same ids
  // have different targets.
  const transitions = result.transitions.map((taken) =>
    isStepState(taken.from) && !isStepState(taken.to[0])
      ? { ...taken, id: `${taken.id}|cancel` }
      : taken,
  );
  return { ...result, transitions };
}

function isUndoEvent({ type, scope }: MachineEvent): boolean {
  return type === UNDO_EVENT || scope === "root-undo";
}

/** Publish `undone` instead of `failed`. The saga has already published `completed`, and consumers must not see it end twice. */
function withUndoneEnding({ id }: CompiledMachine, step: StepResult): StepResult {
  const publications = step.publications.map((one) =>
    one.type === transitionEventType(id, SAGA_STATES.failed)
      ? { ...one, type: transitionEventType(id, UNDONE_ENDING) }
      : one,
  );
  return { ...step, publications };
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
  try {
    const result = step(machine, withoutCancellation(snapshot), event);
    // A wait that uses a deferred event is a further step, so the irreversible step was not the last.
    const hasWaited = deferredEventsOf(result.snapshot).length < deferredEventsOf(snapshot).length;
    return result.states.includes(SAGA_STATES.completed) && !hasWaited ? result : undefined;
  } catch (error) {
    // The code of a later step threw. A cancelled saga does not need that step.
    if (error instanceof StepFailedError) return undefined;
    throw error;
  }
}

function withoutCancellation(snapshot: JsonValue): JsonValue {
  const { cancellation: _overruled, ...context } = (snapshot as JsonObject).context as JsonObject;
  return { ...(snapshot as JsonObject), context };
}

/** The cancel event that the saga had accepted in `before`, if `step` completes it or passes its pivot nevertheless. */
export function overruledCancellation(
  machine: CompiledMachine,
  before: JsonValue,
  { entered, snapshot }: StepResult,
): MachineEvent | undefined {
  const saga =
    isCancelling(machine, before) && !isUndoneAfterCompletion(snapshot) && sagaOfMachine(machine);
  if (!saga || !(entered.includes(SAGA_STATES.completed) || whyTooLate(saga, snapshot)))
    return undefined;
  const { cancellation } = (before as JsonObject).context as JsonObject;
  const {
    step: _step,
    isOverdue: _isOverdue,
    isUndo: _isUndo,
    ...payload
  } = cancellation as JsonObject;
  return { type: CANCEL_EVENT, payload };
}

/**
 * The cancel event, with the name of the saga's current step added; undefined if the saga has already left its steps.
 */
function cancellationOf(snapshot: JsonValue, event: MachineEvent): MachineEvent | undefined {
  const { payload, scope } = event;
  const { value } = snapshot as JsonObject;
  const isUndo = isUndoEvent(event);
  const isCompleted = (isUndo || scope === "undo") && value === SAGA_STATES.completed;
  const step = isCompleted ? SAGA_STATES.completed : activeStageOf(value);
  if (step === undefined) return undefined;
  const reason = isJsonObject(payload) ? payload.reason : undefined;
  return {
    type: CANCEL_EVENT,
    payload: {
      step,
      ...(typeof reason === "string" && { reason }),
      ...(scope === "abandon-pivot" && { isPivotAbandoned: true }),
      ...(scope === "overdue" && { isOverdue: true }),
      ...(isUndo && { isUndo: true }),
      ...(isUndo && isCompleted && { wasCompleted: true }),
    },
  };
}
