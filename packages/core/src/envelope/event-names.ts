const ENGINE_PREFIXES = ["xstate.", "done.", "error.", "after."];
const MACHINE_TYPE = /^xsm\.[^.]*\.(.+)$/s;

/**
 * Whether an event name is reserved for the engine and must never be accepted from outside: `xstate.*`, `done.*`,
 * `error.*`, `after.*`, names with a wildcard segment, and blank names. Accepting one would let a producer forge the
 * result of a service call.
 */
export function isReservedEventName(name: string): boolean {
  if (name.trim() === "") return true;
  return ENGINE_PREFIXES.some((prefix) => name.startsWith(prefix)) || name.split(".").includes("*");
}

/**
 * The machine event name for an envelope type: `xsm.<machine>.<EVENT>` maps to `EVENT`, and any other type maps to
 * itself.
 */
export function defaultEventName(type: string): string {
  return MACHINE_TYPE.exec(type)?.[1] ?? type;
}

/**
 * The event type that starts an instance, using the event's data as the input. It does nothing if the instance exists.
 */
export const START_EVENT = "sagascope.start";

/** The event of `client.cancel`. A saga compensates and ends as cancelled; any other machine needs a transition on it. */
export const CANCEL_EVENT = "sagascope.cancel";

/** The event of `client.undo`. It cancels a saga that is running, and compensates one that has completed. */
export const UNDO_EVENT = "sagascope.undo";

/** Whether an event asks for a cancellation or an undo. */
export function isCancelOrUndo(type: string): boolean {
  return type === CANCEL_EVENT || type === UNDO_EVENT;
}

/** The `source` of the envelope that represents an unused deferred event in its dead letter. */
export const UNUSED_EVENT_SOURCE = "sagascope/unused-event";
