// What an instance's stored state says about its saga. None of this needs the saga's code. Browser-safe.

import { isSettledWithoutSuccess, type StatusFacts } from "../kernel/display-status.ts";
import { isJsonObject, type JsonObject, type JsonValue } from "../kernel/json.ts";
import { SAGA_STATES } from "./saga-names.ts";

interface InstanceState {
  readonly status: string;
  readonly states: readonly string[];
}

/** A regular expression, for JavaScript and PostgreSQL, that matches the states of a saga with steps or compensations left. */
export const UNFINISHED_STATE = `^((${SAGA_STATES.steps}|${SAGA_STATES.compensating})[.]|${SAGA_STATES.compensationFailed}$)`;

/** Whether a saga has failed or was cancelled, and has passed all its compensations. */
export function hasRolledBack({ states }: Pick<InstanceState, "states">): boolean {
  return states.join() === SAGA_STATES.failed;
}

/** Whether a saga has stopped because a compensation failed. */
export function hasFailedToCompensate({ states }: Pick<InstanceState, "states">): boolean {
  return states.includes(SAGA_STATES.compensationFailed);
}

/** Whether a step of this active `parallel` group, or of any, has failed and has no attempt left. */
export function hasFailedInGroup(
  { states }: Pick<InstanceState, "states">,
  group?: string,
): boolean {
  return states.some((path) => {
    const [top, stage, , leaf] = path.split(".");
    return top === SAGA_STATES.steps && stage === (group ?? stage) && leaf === "failed";
  });
}

/** Whether a state of a saga belongs to one of its steps, and not to a compensation or an ending. */
export function isStepState(path: string | undefined): boolean {
  return path?.startsWith(`${SAGA_STATES.steps}.`) === true;
}

/**
 * Whether an operator ended an instance without compensation. A saga that was cancelled with compensation also has the
 * status `cancelled`. `shownStatusSql` applies the same rule.
 */
export function isTerminated(instance: InstanceState, isSaga: boolean): boolean {
  return instance.status === "cancelled" && !(isSaga && hasRolledBack(instance));
}

/** Whether a saga's snapshot records a cancellation. */
export function hasAcceptedCancellation(snapshot: unknown): boolean {
  const stored = snapshot as
    | { readonly context?: { readonly cancellation?: { readonly step?: unknown } } }
    | null
    | undefined;
  return typeof stored?.context?.cancellation?.step === "string";
}

/** Whether a saga's cancellation comes from an undo of that saga or of its root. */
export function hasAcceptedUndo(snapshot: unknown): boolean {
  return Object(Object(Object(snapshot).context).cancellation).isUndo === true;
}

/** Whether a saga had completed when an undo began to compensate it. */
export function isUndoneAfterCompletion(snapshot: unknown): boolean {
  return Object(Object(Object(snapshot).context).cancellation).wasCompleted === true;
}

/** The reason that the engine gave if it cancelled a saga after its `cancelAfterMs`. It quotes none of the saga's data. */
export function overdueReasonOf(snapshot: unknown): string | undefined {
  const { isOverdue, reason } = Object(Object(Object(snapshot).context).cancellation);
  return isOverdue === true && typeof reason === "string" ? reason : undefined;
}

/** The name of the stage in a saga's state value, or `idle`; undefined once the saga has left its steps. */
export function activeStageOf(value: unknown): string | undefined {
  if (value === SAGA_STATES.idle) return value;
  const stage = isJsonObject(value) ? value[SAGA_STATES.steps] : undefined;
  return isJsonObject(stage) ? Object.keys(stage)[0] : stage?.toString();
}

/** A regular expression, for SQL too, for the state of a paused request. */
export const PAUSED_REQUEST_STATE = `^${SAGA_STATES.steps}[.][^.]+[.]paused$`;

export function hasPausedRequest({ states }: Pick<InstanceState, "states">): boolean {
  return states.some((state) => RegExp(PAUSED_REQUEST_STATE).test(state));
}

/**
 * The instances that decide a subject's status. Once a saga of the subject has been undone, other machines that merely
 * wait for events do not make the subject active. A saga that is still running does.
 */
export function withoutListeners<One extends StatusFacts & Pick<InstanceState, "states">>(
  instances: readonly One[],
): readonly One[] {
  const isUndone = (one: One): boolean =>
    hasRolledBack(one) && isSettledWithoutSuccess(one.shownStatus);
  const isListening = (one: One): boolean =>
    one.shownStatus === "active" && !one.states.some(isStepState);
  return instances.some(isUndone) ? instances.filter((one) => !isListening(one)) : instances;
}

/** Whether the saga's current run has a result for the step. */
export function hasResult(snapshot: JsonValue, step: string): boolean {
  const { context } = snapshot as { readonly context?: { readonly results?: JsonObject } };
  return Object.hasOwn(context?.results ?? {}, step);
}
