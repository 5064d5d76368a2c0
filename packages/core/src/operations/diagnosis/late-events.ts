// The dead letters of events that came too late for their instance. They need an operator, but say nothing about where it is.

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
  if (letter.reason === "too_late") return true;
  return (
    ["instance_done", "unused_event"].includes(letter.reason ?? "") && instance.status !== "active"
  );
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
