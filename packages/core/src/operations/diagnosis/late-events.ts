// The dead letters of events that came too late for their instance. They need an operator, but say nothing about where it is.

import type { Diagnosis } from "./diagnosis.ts";
import type { LateEvent } from "./explanation.ts";
import { isAt, type Position } from "./place.ts";
import type { LetterFacts } from "./subject-facts.ts";

/** Without its instance, such a dead letter is all that is known. After a restart, the instance may need the event. */
export function isLate(
  letter: LetterFacts,
  instances: readonly (Position & { readonly status: string })[],
): boolean {
  const instance = instances.find((one) => isAt(one)(letter));
  if (instance === undefined) return false;
  if (letter.reason === "too_late" || letter.reason === "start_conflict") return true;
  return (
    ["instance_done", "unused_event"].includes(letter.reason ?? "") && instance.status !== "active"
  );
}

/**
 * A program repairs the causes while the status is `blocked`. So once nothing else needs an operator, the late events' dead
 * letters are the causes, and their actions the only ones: it must not restart a saga instead, or send it an event.
 *
 * @param noisy - the diagnosis in which they count like any other dead letter
 */
export function withLateCauses(answer: Diagnosis, noisy: Diagnosis | undefined): Diagnosis {
  const lateEvents = answer.causes.at(-1)?.lateEvents ?? [];
  const causes = (noisy?.causes ?? []).filter(
    ({ status, letterId }) =>
      status === "blocked" && lateEvents.some((one) => one.letterId === letterId),
  );
  if (answer.status === "blocked" || causes.length === 0) return answer;
  return {
    ...answer,
    status: "blocked",
    isAmbiguous: causes.length > 1,
    causes: causes.map((one) => (one === causes.at(-1) ? { ...one, lateEvents } : one)),
    causesWithoutLateEvents: answer.causes,
  };
}

/** A diagnosis with the status and causes that its `lead` and `summary` describe. Browser-safe. */
export function withoutLateCauses(diagnosis: Diagnosis): Diagnosis {
  const { causesWithoutLateEvents: causes, ...rest } = diagnosis;
  if (causes?.[0] === undefined) return diagnosis;
  return { ...rest, status: causes[0].status, isAmbiguous: causes.length > 1, causes };
}

/** The causes that say where a subject is. */
export function shownCausesOf(diagnosis: Diagnosis | null | undefined): Diagnosis["causes"] {
  return diagnosis?.causesWithoutLateEvents ?? diagnosis?.causes ?? [];
}

export function toLateEvent(letter: LetterFacts): LateEvent {
  const { id: letterId, consumer, machineId = consumer, subject, eventType, reason = "" } = letter;
  return {
    machineId,
    subject,
    event: eventType.replace(`xsm.${machineId}.`, ""),
    reason,
    letterId,
  };
}
