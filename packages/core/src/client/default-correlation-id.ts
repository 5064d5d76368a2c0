import type { InstanceKey } from "../ports/engine-store.ts";

/** The limit for an indexed CloudEvents attribute. */
const LENGTH_MAX = 512;

/** The correlation id of an event that a client sends without one. */
export function defaultCorrelationIdOf({ machineId, subject }: InstanceKey): string {
  return [...`${machineId}/${subject}`].slice(0, LENGTH_MAX).join("");
}
