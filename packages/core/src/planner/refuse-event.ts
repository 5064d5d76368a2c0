import { roundedDataOf } from "../envelope/data-text.ts";
import type { Envelope } from "../envelope/envelope.ts";
import { CANCEL_EVENT, isCancelOrUndo, START_EVENT } from "../envelope/event-names.ts";
import { whyTooLate } from "../instances/cancel-saga.ts";
import { DEFERRED_MAX } from "../instances/deferred-events.ts";
import type { MachineEvent } from "../instances/machine-events.ts";
import { machineOfTopic } from "../projects/names.ts";
import { quotedStates } from "../sagas/saga-labels.ts";
import { DataMismatchError } from "../schemas/errors.ts";
import { causationDepthOf } from "./causation-depth.ts";
import type { Refusal } from "./failures/failure-plans.ts";
import type { MachineRuntime } from "./machines/machine-runtime.ts";
import type { PlanEnvironment } from "./plan-environment.ts";
import type { ResolvedHandling } from "./saga/reply.ts";
import type { DeliveryWork } from "./work/delivery-work.ts";

/**
 * Why a new, well-formed event must not reach the chart: its data fails the route's schema, or its
 * causation chain is too long. Undefined if it is accepted.
 */
export function refuseEvent(
  env: PlanEnvironment,
  { delivery }: DeliveryWork,
  envelope: Envelope,
  { definition }: MachineRuntime,
): Refusal | undefined {
  const check = env.dataCheck(delivery.sink, delivery.topic, envelope.type, definition);
  const mismatch = check?.(roundedDataOf(envelope) ?? {});
  if (mismatch !== undefined) {
    const error = new DataMismatchError(envelope.type, mismatch.field, mismatch.problem);
    return { reason: "corrupt", error };
  }
  const depth = causationDepthOf(envelope);
  if (depth <= env.causationDepthMax) return undefined;
  const error = new Error(
    `the causation chain has ${depth} envelopes, the limit is ${env.causationDepthMax}`,
  );
  return { reason: "causation_depth", error };
}

/** Whether an event's route lets it create its instance. A client creates one only with a start. */
export function mayCreateInstance({ env, work, envelope, runtime }: ResolvedHandling): boolean {
  const { sink, topic } = work.delivery;
  const { type } = envelope;
  return machineOfTopic(topic) === undefined
    ? (env.mayStart?.(sink, topic, type) ?? true)
    : type === START_EVENT || type === runtime.definition.logic.startEvent;
}

/** The reason and error for an event that is dead-lettered on arrival, because its instance cannot use it. */
export function unusedEventRefusal(
  { work: { instance }, runtime, envelope }: ResolvedHandling,
  { type }: MachineEvent,
  isFull: boolean,
): Refusal {
  if (instance === undefined)
    return isCancelOrUndo(type)
      ? {
          reason: "no_instance",
          error: new Error(
            `machine '${runtime.machineId}' has no instance for this subject, so nothing was cancelled`,
          ),
        }
      : noInstanceRefusal(runtime.machineId, envelope.type);
  const where = quotedStates(instance.states, runtime.saga);
  const hasEnded = instance.status !== "active";
  if (type === CANCEL_EVENT && hasEnded) {
    const how = instance.status === "cancelled" ? "was terminated" : "has ended";
    const error = new Error(`the cancellation came too late: the instance ${how} in ${where}`);
    return { reason: "too_late", error };
  }
  if (type === CANCEL_EVENT) {
    const problem = `machine '${runtime.machineId}' does not take '${type}' in ${where}, so it was not cancelled`;
    return { reason: "unknown_event", error: new Error(problem) };
  }
  const why = hasEnded
    ? `arrived after the instance had ended in ${where}`
    : isFull
      ? `arrived in ${where}, when the instance already held ${DEFERRED_MAX} unused events`
      : `arrived in ${where}, which does not take it`;
  const error = Object.assign(new Error(`event '${type}' ${why}`), { name: "UnusedEvent" });
  return { reason: "unused_event", error };
}

export function noInstanceRefusal(machineId: string, type: string): Refusal {
  const error = new Error(
    `machine '${machineId}' has no instance for this subject, and '${type}' does not start one; start it, then replay`,
  );
  return { reason: "no_instance", error };
}

/**
 * Why a cancellation is too late for a saga with a pivot, or for a completed child; undefined if it is not.
 *
 * @param isUndo - whether a parent asks to undo a child that has completed
 * @param isRootUndo - see `ParentCommand.isRootUndo`
 */
export function refuseCancellation(
  { instance }: DeliveryWork,
  { saga }: MachineRuntime,
  isUndo: boolean,
  isRootUndo = false,
): Refusal | undefined {
  const why =
    saga && instance && (isUndo || saga.pivot) && whyTooLate(saga, instance.snapshot, isRootUndo);
  return why
    ? { reason: "too_late", error: new Error(`the cancellation came too late: ${why}`) }
    : undefined;
}
