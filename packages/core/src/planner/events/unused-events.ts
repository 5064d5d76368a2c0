import { createHash } from "node:crypto";
import { wireOf } from "../../dead-letters/build-letter.ts";
import { toErrorRecord } from "../../dead-letters/capture.ts";
import { envelopeWorkKey } from "../../dead-letters/envelope-work-key.ts";
import type { DeadLetterReason, ErrorRecord, NewDeadLetter } from "../../dead-letters/letter.ts";
import { isCancelOrUndo, UNUSED_EVENT_SOURCE } from "../../envelope/event-names.ts";
import { maskKeptErrors } from "../../instances/actors/error-masks.ts";
import { deferredEventsOf, withoutMarks } from "../../instances/deferred-events.ts";
import type { MachineEvent } from "../../instances/machine-events.ts";
import type { StepResult } from "../../instances/step-result.ts";
import { canonicalJson } from "../../kernel/canonical-json.ts";
import { toJsonValue } from "../../kernel/to-json-value.ts";
import type { InstanceKey } from "../../ports/engine-store.ts";
import type { InstanceRecord } from "../../ports/records.ts";
import { directTopicOf } from "../../projects/names.ts";
import { quotedStates } from "../../sagas/saga-labels.ts";
import { instanceLetter, type LetterMachine, type LetterPosition } from "../instance-letter.ts";
import type { MachineRuntime } from "../machines/machine-runtime.ts";
import type { PlanEnvironment } from "../plan-environment.ts";
import { markPayment } from "../saga/mark-payment.ts";
import { findMissedWait, missedWaitLetter } from "../saga/missed-wait.ts";
import { KEEP_MS } from "./kept-events.ts";

/** The dead letters for the events that a step removes without using them, or leaves unused by ending its instance. */
export function unusedLettersOfStep(
  env: PlanEnvironment,
  runtime: MachineRuntime,
  position: LetterPosition,
  { status, states, snapshot, unusedEvents }: StepResult,
): readonly NewDeadLetter[] {
  const left = status === "active" ? [] : deferredEventsOf(snapshot);
  if (left.length === 0 && unusedEvents === undefined) return [];
  const where = quotedStates(states, runtime.saga);
  const end =
    status === "active" ? `no state after ${where} takes it` : `the instance ended in ${where}`;
  const expiry = `the instance did not reach a state that takes it within ${KEEP_MS / 60_000} minutes`;
  const at = { ...position, status };
  return [
    ...(unusedEvents ?? []).flatMap(({ event, error, hasExpired }) =>
      error
        ? failedEventLetter(env, runtime, position, event, error)
        : unusedEventLetters(env, runtime, at, [event], hasExpired ? expiry : end),
    ),
    ...unusedEventLetters(env, runtime, at, left, end),
  ];
}

/**
 * Build dead letters for deferred or kept events that an instance will not use. A repeat gets none. The original envelope
 * has a receipt, so replaying it would be a duplicate. Each dead letter therefore holds a new envelope, caused by the
 * original. The new envelope's id is derived from the event, so an instance that is resumed and ends again reports the
 * event in the same dead letter.
 *
 * @param why - completes "…was kept and never used: "
 */
export function unusedEventLetters(
  env: PlanEnvironment,
  runtime: LetterMachine,
  { status, ...position }: LetterPosition & Pick<InstanceRecord, "status">,
  waiting: readonly MachineEvent[],
  why: string,
): readonly NewDeadLetter[] {
  const events = waiting.filter(({ isRepeat }) => !isRepeat).map(withoutMarks);
  const key = { machineId: runtime.machineId, subject: position.subject };
  const texts = events.map((event) => identityOf(key, event));
  return events.map((event, index) => {
    const wait = "saga" in runtime && findMissedWait(runtime, { ...position, status }, event.type);
    if (wait) return missedWaitLetter(env, runtime, position, wait, event);
    const copy = texts.slice(0, index).filter((text) => text === texts[index]).length;
    return eventLetter(env, runtime, position, event, {
      identity: `${copy}${texts[index]}`,
      reason: isCancelOrUndo(event.type) && status !== "active" ? "too_late" : "unused_event",
      error: unusedError(`event '${event.type}' was kept and never used: ${why}`),
    });
  });
}

/** The dead letter of a waiting event whose transition threw. A step is pure, so another attempt would throw again. */
function failedEventLetter(
  env: PlanEnvironment,
  runtime: MachineRuntime,
  position: LetterPosition,
  event: MachineEvent,
  thrown: Error,
): NewDeadLetter {
  const { snapshot } = position;
  const known = [event.payload, snapshot];
  const error = toErrorRecord(thrown, {
    attempt: 1,
    at: env.clock.now(),
    scrub: (text) => env.capture.scrub(maskKeptErrors(text, snapshot), runtime.machineId, known),
  });
  const identity = `0${identityOf({ machineId: runtime.machineId, subject: position.subject }, event)}`;
  return eventLetter(env, runtime, position, event, { identity, reason: "max_attempts", error });
}

/** The work key of the dead letter that reports a waiting event as unused. */
export function unusedEventWorkKey(instance: InstanceKey, event: MachineEvent): string {
  const id = envelopeIdOf(`0${identityOf(instance, event)}`);
  return envelopeWorkKey({ id, source: UNUSED_EVENT_SOURCE });
}

function identityOf({ machineId, subject }: InstanceKey, event: MachineEvent): string {
  return canonicalJson([machineId, subject, toJsonValue(withoutMarks(event))]);
}

function envelopeIdOf(identity: string): string {
  return createHash("sha256").update(identity).digest("hex").slice(0, 32);
}

function unusedError(message: string): LetterOfEvent["error"] {
  return { name: "UnusedEvent", message };
}

interface LetterOfEvent {
  /** The text from which the id of the dead letter's envelope is derived. */
  readonly identity: string;
  readonly reason: DeadLetterReason;
  readonly error: Omit<ErrorRecord, "at" | "attempt">;
}

/** The dead letter of a cancellation that a saga accepted and then overruled. It has the reason of one that arrives later. */
export function lateCancellationLetter(
  env: PlanEnvironment,
  runtime: LetterMachine,
  position: LetterPosition,
  event: MachineEvent,
): NewDeadLetter {
  const pivot = "saga" in runtime ? runtime.saga?.pivot : undefined;
  return eventLetter(env, runtime, position, event, {
    identity: canonicalJson([runtime.machineId, position.subject, position.revision]),
    reason: "too_late",
    error: unusedError(
      pivot
        ? `the cancellation came too late: the pivot '${pivot.name}' succeeded, so the saga only goes forward`
        : "the cancellation came too late: the last step has no compensation and succeeded, so the saga completed",
    ),
  });
}

function eventLetter(
  env: PlanEnvironment,
  runtime: LetterMachine,
  position: LetterPosition,
  { type, payload, envelopeId, correlationId = position.correlationId }: MachineEvent,
  { identity, reason, error }: LetterOfEvent,
): NewDeadLetter {
  const at = env.clock.now().toISOString();
  const id = envelopeIdOf(identity);
  const saga = "saga" in runtime ? runtime.saga : undefined;
  const text = JSON.stringify({
    specversion: "1.0",
    id,
    source: UNUSED_EVENT_SOURCE,
    type,
    subject: position.subject,
    time: at,
    causationid: envelopeId,
    correlationid: correlationId,
    data: payload,
  });
  return instanceLetter(env, runtime, {
    ...position,
    correlationId,
    workKey: envelopeWorkKey({ id, source: UNUSED_EVENT_SOURCE }),
    source: "envelope",
    reason,
    topic: directTopicOf(runtime.machineId),
    eventType: type,
    envelope: { wire: wireOf(text), text },
    envelopeId: envelopeId ?? id,
    attempts: 1,
    errors: markPayment([{ ...error, at, attempt: 1 }], saga, type),
  });
}
