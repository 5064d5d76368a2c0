// The dead letters that are only notes, by the rule in `letter-role.ts`. They need an operator, but say nothing about where the order is.

import type { Diagnosis } from "./diagnosis.ts";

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

/** The ids of the dead letters that hold nothing up, so that a page does not draw them as the order's failure. */
export function noteIdsOf(diagnosis: Diagnosis | null | undefined): readonly string[] {
  return shownCausesOf(diagnosis).flatMap(({ lateEvents = [], otherFailures = [] }) =>
    [...lateEvents, ...otherFailures.filter(({ endedBy }) => endedBy)].map((one) => one.letterId),
  );
}
