// A wait with a compensation stands for an effect, such as a payment. An event that it did not take has had that effect
// too, but the saga will never compensate it. So it is reported like a step that succeeded late.

import { createHash } from "node:crypto";
import { eventOutlookOf } from "../../charts/event-outlook.ts";
import { wireOf } from "../../dead-letters/build-letter.ts";
import type { NewDeadLetter } from "../../dead-letters/letter.ts";
import { UNUSED_EVENT_SOURCE } from "../../envelope/event-names.ts";
import type { MachineEvent } from "../../instances/machine-events.ts";
import { canonicalJson } from "../../kernel/canonical-json.ts";
import { isJsonObject, type JsonValue } from "../../kernel/json.ts";
import { progressOf, type SagaPosition } from "../../ledger/entries/saga-progress.ts";
import type { InstanceKey } from "../../ports/engine-store.ts";
import { type MissedEvent, missedEventWorkKey } from "../../ports/saga-work-keys.ts";
import { hasTimedOut, type ModelStep } from "../../sagas/saga-model.ts";
import { instanceLetter, type LetterPosition } from "../instance-letter.ts";
import type { MachineRuntime } from "../machines/machine-runtime.ts";
import type { PlanEnvironment } from "../plan-environment.ts";

/**
 * The first wait with a compensation that accepts this event type but has received no event. Undefined if a current or
 * later state can still take the event.
 */
export function findMissedWait(
  { saga, compiled: { chart } }: MachineRuntime,
  position: SagaPosition,
  eventType: string,
): ModelStep | undefined {
  const wait = saga?.steps.find((step) => {
    if (step.kind !== "wait" || !step.compensation || !step.events.includes(eventType))
      return false;
    const { result } = progressOf(step, position);
    return result === undefined || hasTimedOut(step, result);
  });
  if (wait === undefined || position.status !== "active") return wait;
  const { hasTransition, isTakenLater } = eventOutlookOf(chart, position.states, eventType);
  return hasTransition || isTakenLater ? undefined : wait;
}

/** The dead letter of an event that `wait` has missed. Its replay runs the wait's compensation with the event's data. */
export function missedWaitLetter(
  env: PlanEnvironment,
  runtime: MachineRuntime,
  position: LetterPosition,
  wait: ModelStep,
  event: MachineEvent,
): NewDeadLetter {
  const { type, payload, envelopeId, correlationId = position.correlationId } = event;
  const { subject } = position;
  const missed = identifyMissedEvent({ machineId: runtime.machineId, subject }, event);
  const at = env.clock.now().toISOString();
  const text = JSON.stringify({
    specversion: "1.0",
    id: missed.eventDigest,
    source: UNUSED_EVENT_SOURCE,
    type,
    subject,
    time: at,
    causationid: envelopeId,
    correlationid: correlationId,
    data: payload,
  });
  const message = `step '${wait.name}' missed the event '${type}', which has not been compensated`;
  const error = { name: "LateSuccess", message, at, attempt: 1, source: type, report: "missed" };
  return instanceLetter(env, runtime, {
    ...position,
    correlationId,
    workKey: missedEventWorkKey({ ...missed, step: wait.name }),
    source: "effect",
    reason: "unknown_outcome",
    eventType: type,
    envelope: { wire: wireOf(text), text },
    envelopeId: envelopeId ?? missed.eventDigest,
    attempts: 1,
    errors: [{ ...error, isLateAnswer: true }],
  });
}

/** The identity of an event in its dead letter. It must never change, because a compensation's idempotency key contains it. */
export function identifyMissedEvent(
  instance: InstanceKey,
  event: MachineEvent,
): Omit<MissedEvent, "step"> {
  const dataDigest = digestEventData(instance, event);
  return { dataDigest, eventDigest: digest([dataDigest, event.envelopeId ?? null]) };
}

/** See `MissedEvent.dataDigest`. */
export function digestEventData(
  { machineId, subject }: InstanceKey,
  { type, payload = {} }: MachineEvent,
): string {
  return digest([machineId, subject, type, payload]);
}

/** Whether a step's result comes from an event with the type and data of a missed one. */
export function isResultOf(
  instance: InstanceKey,
  step: ModelStep,
  result: JsonValue | undefined,
  { dataDigest }: MissedEvent,
): boolean {
  if (step.kind !== "wait" || !isJsonObject(result)) return false;
  const event = step.namesEvent
    ? { type: String(result.event), payload: result.data }
    : { type: step.events[0] ?? "", payload: result };
  return digestEventData(instance, event) === dataDigest;
}

function digest(parts: JsonValue): string {
  return createHash("sha256").update(canonicalJson(parts)).digest("hex").slice(0, 24);
}
