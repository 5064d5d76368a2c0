import { cloneJson, isJsonObject, type JsonObject } from "../kernel/json.ts";
import { ensureEnvelope } from "./build-envelope.ts";
import type { Envelope } from "./envelope.ts";
import { EnvelopeCorruptError } from "./errors.ts";
import { defaultEventName, isReservedEventName } from "./event-names.ts";

/** The event that a machine receives for an envelope. */
export interface EnvelopeEvent {
  readonly type: string;
  readonly payload: JsonObject;
}

/**
 * Convert an envelope to a machine event. The payload is a copy of `data`, which the machine may mutate.
 *
 * @param eventName derived from the envelope's type by default; see `defaultEventName`
 * @throws {EnvelopeCorruptError} if the envelope is invalid, its data is not a JSON object, or the name is reserved for
 *   the engine
 */
export function toEvent(envelope: Envelope, eventName?: string): EnvelopeEvent {
  const { type, data = {} } = ensureEnvelope(envelope);
  const name = eventName ?? defaultEventName(type);
  if (isReservedEventName(name)) {
    throw new EnvelopeCorruptError(
      "type",
      `maps to ${JSON.stringify(name)}, an event name reserved for the engine`,
    );
  }
  if (!isJsonObject(data)) {
    throw new EnvelopeCorruptError(
      "data",
      `must be a JSON object to become a payload, got ${kindOf(data)}`,
    );
  }
  return { type: name, payload: cloneJson(data) };
}

function kindOf(data: unknown): string {
  return Array.isArray(data) ? "array" : typeof data;
}
