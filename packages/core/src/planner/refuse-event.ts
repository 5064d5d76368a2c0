import { roundedDataOf } from "../envelope/data-text.ts";
import type { Envelope } from "../envelope/envelope.ts";
import { START_EVENT } from "../envelope/event-names.ts";
import { whyTooLate } from "../instances/cancel-saga.ts";
import { machineOfTopic } from "../projects/names.ts";
import { DataMismatchError } from "../schemas/errors.ts";
import { causationDepthOf } from "./causation-depth.ts";
import type { Refusal } from "./failures/failure-plans.ts";
import type { MachineRuntime } from "./machines/machine-runtime.ts";
import type { PlanEnvironment } from "./plan-environment.ts";
import type { DeliveryWork } from "./work/delivery-work.ts";

/**
 * Why a new, well-formed event must not reach the chart: its instance has finished, its data fails the route's schema,
 * or its causation chain is too long. Undefined if it is accepted.
 */
export function refuseEvent(
  env: PlanEnvironment,
  { delivery, instance }: DeliveryWork,
  envelope: Envelope,
  { definition }: MachineRuntime,
): Refusal | undefined {
  if (instance !== undefined && instance.status !== "active") {
    const error = new Error(`instance '${delivery.subject}' is ${instance.status}`);
    return { reason: "instance_done", error };
  }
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

/** Why an event may not create its instance. Undefined if it may, or if the instance exists. */
export function refuseStart(
  { mayStart }: PlanEnvironment,
  { delivery, instance }: DeliveryWork,
  { type }: Envelope,
  { definition }: MachineRuntime,
): Refusal | undefined {
  if (instance !== undefined) return undefined;
  const { sink, topic } = delivery;
  const starts =
    machineOfTopic(topic) === undefined
      ? (mayStart?.(sink, topic, type) ?? true)
      : type === START_EVENT || type === definition.logic.startEvent;
  return starts ? undefined : noInstanceRefusal(sink, type);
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
 */
export function refuseCancellation(
  { instance }: DeliveryWork,
  { saga }: MachineRuntime,
  isUndo: boolean,
): Refusal | undefined {
  const why = saga && instance && (isUndo || saga.pivot) && whyTooLate(saga, instance.snapshot);
  return why
    ? { reason: "too_late", error: new Error(`the cancellation came too late: ${why}`) }
    : undefined;
}
