import {
  defaultEventName,
  type Envelope,
  EnvelopeCorruptError,
  EnvelopeTooLargeError,
  encodeEnvelope,
} from "@sagascope/core";
import { checkPublishable, isReservedEventName, type TopicRouting } from "@sagascope/core/internal";
import { ForeignSubjectError } from "@sagascope/core/internal/share";
import { IngestRefusedError } from "./errors.ts";

/** The maximum size of an encoded event: 1 MiB. */
export const EVENT_BYTES_MAX = 1_048_576;

/**
 * Validate external events beyond their CloudEvents shape.
 *
 * @throws {IngestRefusedError} with the event's index in the batch, if it lacks a required key, belongs to another
 *   share, is too large, or would reach a chart as an internal engine event
 */
export function checkEnvelopes(envelopes: readonly Envelope[], routing: TopicRouting): void {
  for (const [index, envelope] of envelopes.entries()) {
    const place = envelopes.length > 1 ? { index } : {};
    checkType(envelope, place);
    checkSize(envelope, place);
    checkAttributes(envelope, routing, place);
  }
}

type Place = { readonly index?: number };

function checkAttributes(envelope: Envelope, routing: TopicRouting, place: Place): void {
  try {
    checkPublishable(envelope, routing);
  } catch (error) {
    if (error instanceof ForeignSubjectError)
      throw new IngestRefusedError(409, error.message, { ...place, field: "subject" });
    if (!(error instanceof EnvelopeCorruptError)) throw error;
    throw new IngestRefusedError(400, error.message, { ...place, field: error.attribute });
  }
}

function checkType({ type }: Envelope, place: Place): void {
  if (!isReservedEventName(type) && !isReservedEventName(defaultEventName(type))) return;
  throw new IngestRefusedError(400, `type '${type}' is reserved for the engine`, {
    ...place,
    field: "type",
  });
}

function checkSize(envelope: Envelope, place: Place): void {
  try {
    encodeEnvelope(envelope, { maxBytes: EVENT_BYTES_MAX });
  } catch (error) {
    if (!(error instanceof EnvelopeTooLargeError)) throw error;
    throw new IngestRefusedError(413, error.message, { ...place, field: "data" });
  }
}
