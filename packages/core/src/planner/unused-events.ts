import { createHash } from "node:crypto";
import { wireOf } from "../dead-letters/build-letter.ts";
import { envelopeWorkKey } from "../dead-letters/envelope-work-key.ts";
import type { DeadLetterReason, NewDeadLetter } from "../dead-letters/letter.ts";
import { UNUSED_EVENT_SOURCE } from "../envelope/event-names.ts";
import type { MachineEvent } from "../instances/machine-events.ts";
import { canonicalJson } from "../kernel/canonical-json.ts";
import { toJsonValue } from "../kernel/to-json-value.ts";
import { directTopicOf } from "../projects/names.ts";
import { instanceLetter, type LetterMachine, type LetterPosition } from "./instance-letter.ts";
import type { PlanEnvironment } from "./plan-environment.ts";

/**
 * Build dead letters for deferred events that an instance will not use. The original envelope has a receipt, so
 * replaying it would be a duplicate. Each dead letter therefore holds a new envelope, caused by the original. The new
 * envelope's id is derived from the event, so an instance that is resumed and ends again reports the event in the same
 * dead letter.
 *
 * @param why - completes "…was deferred and never used: "
 */
export function unusedEventLetters(
  env: PlanEnvironment,
  runtime: LetterMachine,
  position: LetterPosition,
  events: readonly MachineEvent[],
  why: string,
): readonly NewDeadLetter[] {
  const texts = events.map((event) =>
    canonicalJson([runtime.machineId, position.subject, toJsonValue(event)]),
  );
  return events.map((event, index) => {
    const copy = texts.slice(0, index).filter((text) => text === texts[index]).length;
    return eventLetter(env, runtime, position, event, {
      identity: `${copy}${texts[index]}`,
      reason: "unused_event",
      message: `event '${event.type}' was deferred and never used: ${why}`,
    });
  });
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
    reason: pivot ? "too_late" : "instance_done",
    message: pivot
      ? `the cancellation came too late: the pivot '${pivot.name}' succeeded, so the saga only goes forward`
      : "the cancellation came too late: the last step has no compensation and succeeded, so the saga completed",
  });
}

function eventLetter(
  env: PlanEnvironment,
  runtime: LetterMachine,
  position: LetterPosition,
  { type, payload, envelopeId, correlationId = position.correlationId }: MachineEvent,
  {
    identity,
    reason,
    message,
  }: { readonly identity: string; readonly reason: DeadLetterReason; readonly message: string },
): NewDeadLetter {
  const at = env.clock.now().toISOString();
  const id = createHash("sha256").update(identity).digest("hex").slice(0, 32);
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
    errors: [{ name: "UnusedEvent", message, at, attempt: 1 }],
  });
}
