import type { JsonObject, JsonValue } from "../kernel/json.ts";
import { checkByteLimit } from "../kernel/parse-json.ts";
import {
  asPiece,
  byteLengthOf,
  concatTexts,
  type PiecedText,
  wholeText,
} from "../kernel/pieced-text.ts";
import { cachedTexts } from "../kernel/result-texts.ts";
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
  return wholeText(encodeInPieces(envelope, options));
}

/** {@link encodeEnvelope} without copying the text of large data. */
export function encodeInPieces(envelope: Envelope, options: EncodeOptions = {}): PiecedText {
  const { maxBytes = DEFAULT_MAX_BYTES } = options;
  checkByteLimit("maxBytes", maxBytes);
  const text = serializeEnvelope(ensureEnvelope(envelope));
  const bytes = byteLengthOf(text);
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

function serializeEnvelope(envelope: Envelope): PiecedText {
  const members = membersOf(envelope);
  const { data } = members;
  const dataText =
    data === undefined ? undefined : (dataTextOf(envelope) ?? cachedTexts.get(data as object));
  if (dataText === undefined) return JSON.stringify(members);
  // Splice the data's text in over a placeholder. The placeholder occurs only once, because all other members
  // are scalars and quotes inside them are escaped.
  const around = JSON.stringify({ ...members, data: 0 });
  const at = around.indexOf(',"data":0') + ',"data":'.length;
  const middle = typeof dataText === "string" ? asPiece(dataText) : dataText;
  return concatTexts([around.slice(0, at), middle, around.slice(at + 1)]);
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
