const ENGINE_PREFIXES = ["xstate.", "done.", "error.", "after."];
const MACHINE_TYPE = /^xsm\.[^.]*\.(.+)$/s;

/**
 * Whether a name is the engine's own and so may never enter from outside: `xstate.*`, `done.*`, `error.*`, `after.*`,
 * anything with a wildcard segment, and blank text. Letting one in would let a sender finish another's service call.
 */
export function isReservedEventName(name: string): boolean {
  if (name.trim() === "") return true;
  return ENGINE_PREFIXES.some((prefix) => name.startsWith(prefix)) || name.split(".").includes("*");
}

/** The event a machine sees for a type: `xsm.<machine>.<EVENT>` gives `EVENT`, any other type is its own event. */
export function defaultEventName(type: string): string {
  return MACHINE_TYPE.exec(type)?.[1] ?? type;
}

/** The event that starts an instance with its data as the input, and does nothing if the instance exists. */
export const START_EVENT = "sagascope.start";

/** The event of `client.cancel`. A saga compensates and ends as cancelled; any other machine needs a transition on it. */
export const CANCEL_EVENT = "sagascope.cancel";

/** The `source` of the envelope that stands for an unused deferred event in its dead letter. */
export const UNUSED_EVENT_SOURCE = "sagascope/unused-event";
