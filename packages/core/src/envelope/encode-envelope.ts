import type { JsonObject, JsonValue } from "../kernel/json.ts";
import { checkByteLimit, utf8Bytes } from "../kernel/parse-json.ts";
import { findCachedText } from "../kernel/result-texts.ts";
import { ensureEnvelope } from "./build-envelope.ts";
import { base64Of } from "./data-bytes.ts";
import { dataTextOf } from "./data-text.ts";
import type { Envelope } from "./envelope.ts";
import { DEFAULT_MAX_BYTES } from "./envelope.ts";
import { EnvelopeTooLargeError } from "./errors.ts";

/** Limits for writing an envelope to the wire. */
export interface EncodeOptions {
  /** Maximum size in UTF-8 bytes, inclusive; 1 MiB by default. */
  readonly maxBytes?: number;
}

/**
 * Write an envelope as compact JSON. Received data is written exactly as it was sent.
 *
 * @throws {EnvelopeCorruptError} if the envelope was built manually and is invalid
 * @throws {EnvelopeTooLargeError} if the text is larger than `maxBytes`
 */
export function encodeEnvelope(envelope: Envelope, options: EncodeOptions = {}): string {
  const { maxBytes = DEFAULT_MAX_BYTES } = options;
  checkByteLimit("maxBytes", maxBytes);
  const text = serializeEnvelope(ensureEnvelope(envelope));
  const bytes = utf8Bytes(text);
  if (bytes > maxBytes) throw new EnvelopeTooLargeError(bytes, maxBytes);
  return text;
}

/**
 * Convert an envelope to its JSON wire format: extensions are top-level members, and absent attributes are omitted.
 *
 * @throws {EnvelopeCorruptError} if the envelope was built manually and is invalid
 */
export function envelopeToJson(envelope: Envelope): JsonObject {
  const members = Object.entries(membersOf(ensureEnvelope(envelope)));
  return Object.fromEntries(
    members.filter((entry): entry is [string, JsonValue] => entry[1] !== undefined),
  );
}

function serializeEnvelope(envelope: Envelope): string {
  const members = membersOf(envelope);
  const { data } = members;
  const dataText = data === undefined ? undefined : (dataTextOf(envelope) ?? findCachedText(data));
  if (dataText === undefined) return JSON.stringify(members);
  // Splice the data's text in over a placeholder. The placeholder occurs only once, because all other members
  // are scalars and quotes inside them are escaped.
  return JSON.stringify({ ...members, data: 0 }).replace(',"data":0', () => `,"data":${dataText}`);
}

/** The members in wire order. Absent ones are undefined, which `JSON.stringify` omits. */
function membersOf(envelope: Envelope): Readonly<Record<string, JsonValue | undefined>> {
  const base64 = base64Of(envelope);
  const members = {
    specversion: envelope.specversion,
    id: envelope.id,
    type: envelope.type,
    source: envelope.source,
    subject: envelope.subject,
    time: envelope.time,
    datacontenttype: envelope.datacontenttype,
    data: base64 === undefined ? envelope.data : undefined,
    data_base64: base64,
    correlationid: envelope.correlationid,
    causationid: envelope.causationid,
    machineid: envelope.machineid,
    machineversion: envelope.machineversion,
  };
  return Object.assign(members, envelope.extensions);
}
