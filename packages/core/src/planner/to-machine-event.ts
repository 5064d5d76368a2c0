import type { Envelope } from "../envelope/envelope.ts";
import {
  defaultEventName,
  isReservedEventName,
  START_EVENT,
  UNDO_EVENT,
} from "../envelope/event-names.ts";
import { toEvent } from "../envelope/to-event.ts";
import { readActorExtensions } from "../instances/actors/actor-extensions.ts";
import type { MachineEvent } from "../instances/machine-events.ts";
import { machineOfTopic } from "../projects/names.ts";
import { type MachineRuntime, takesEvent } from "./machines/machine-runtime.ts";
import { parentCommandOf } from "./saga/child-commands.ts";

/** The machine event for an envelope, or why there is none. */
export type ToMachineEvent =
  | { readonly kind: "event"; readonly event: MachineEvent }
  | { readonly kind: "corrupt" | "unknown_event"; readonly error: unknown };

/**
 * Map an envelope to the chart's event. Reserved engine event names are rejected after the mapping, so that neither a
 * type nor a route can forge a service call's result.
 *
 * @param routed - the event that the route names; if undefined, the type's default name
 * @param topic - on a machine's direct topic the type is the event's name, and the event may be for one of its actors
 */
export function toMachineEvent(
  envelope: Envelope,
  routed: string | undefined,
  machine: Pick<MachineRuntime, "machineId" | "compiled" | "eventKeys">,
  topic = "",
): ToMachineEvent {
  const isDirect = machineOfTopic(topic) !== undefined;
  const type = routed ?? (isDirect ? envelope.type : defaultEventName(envelope.type));
  if (type === START_EVENT) {
    const { data } = envelope;
    return { kind: "event", event: data === undefined ? { type } : { type, payload: data } };
  }
  let event: MachineEvent;
  try {
    event = { ...toEvent(envelope, isOrdinary(type, machine) ? "event" : type), type };
    const command = parentCommandOf(envelope, topic);
    if (command?.isRootUndo) event = { ...event, scope: "root-undo" };
    else if (command?.action === "undo") event = { ...event, scope: "undo" };
    const addressed = isDirect ? readActorExtensions(envelope) : undefined;
    if (addressed !== undefined) return { kind: "event", event: { ...event, ...addressed } };
  } catch (error) {
    return { kind: "corrupt", error };
  }
  // Only a client may ask for an undo, and producers cannot publish to a direct topic.
  if (!(type === UNDO_EVENT ? isDirect : takesEvent(machine, type))) {
    return {
      kind: "unknown_event",
      error: new Error(`machine '${machine.machineId}' has no transition on '${type}'`),
    };
  }
  return { kind: "event", event };
}

/**
 * Whether an envelope may send this event name, that is, whether the name is not reserved. An XState machine object may
 * receive `done.*`, `error.*` and `after.*`, because those names are special only in XState 4.
 */
function isOrdinary(name: string, { compiled }: Pick<MachineRuntime, "compiled">): boolean {
  if (compiled.internals.tree === undefined) return !isReservedEventName(name);
  return (
    name === "xstate.route" || !isReservedEventName(name.replace(/^(done|error|after)\./, "x."))
  );
}
