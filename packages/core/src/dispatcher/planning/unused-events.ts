import { createHash } from "node:crypto";
import { wireOf } from "../../dead-letters/build-letter.ts";
import { envelopeWorkKey } from "../../dead-letters/envelope-work-key.ts";
import type { NewDeadLetter } from "../../dead-letters/letter.ts";
import { UNUSED_EVENT_SOURCE } from "../../envelope/event-names.ts";
import type { MachineEvent } from "../../instances/machine-events.ts";
import { canonicalJson } from "../../kernel/canonical-json.ts";
import { toJsonValue } from "../../kernel/to-json-value.ts";
import { directTopicOf } from "../../projects/direct-topic.ts";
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
  const { subject, correlationId } = position;
  const at = env.clock.now().toISOString();
  const texts = events.map((event) =>
    canonicalJson([runtime.machineId, subject, toJsonValue(event)]),
  );
  return events.map(({ type, payload, envelopeId }, index) => {
    const copy = texts.slice(0, index).filter((text) => text === texts[index]).length;
    const id = createHash("sha256").update(`${copy}${texts[index]}`).digest("hex").slice(0, 32);
    const text = JSON.stringify({
      specversion: "1.0",
      id,
      source: UNUSED_EVENT_SOURCE,
      type,
      subject,
      time: at,
      causationid: envelopeId,
      correlationid: correlationId,
      data: payload,
    });
    const message = `event '${type}' was deferred and never used: ${why}`;
    return instanceLetter(env, runtime, {
      ...position,
      workKey: envelopeWorkKey({ id, source: UNUSED_EVENT_SOURCE }),
      source: "envelope",
      reason: "unused_event",
      topic: directTopicOf(runtime.machineId),
      eventType: type,
      envelope: { wire: wireOf(text), text },
      envelopeId: envelopeId ?? id,
      attempts: 1,
      errors: [{ name: "UnusedEvent", message, at, attempt: 1 }],
    });
  });
}
