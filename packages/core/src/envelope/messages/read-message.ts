import { checkByteLimit } from "../../kernel/parse-json.ts";
import { mediaTypeOf } from "../content-type.ts";
import type { DecodeOptions } from "../decode-envelope.ts";
import { DEFAULT_MAX_BYTES, type Envelope } from "../envelope.ts";
import { EnvelopeTooLargeError } from "../errors.ts";
import { decodeBinaryEvent } from "../http/decode-binary-event.ts";
import { STRUCTURED_TYPE } from "../http/decode-http-events.ts";
import { decodeHeaderText } from "../http/header-text.ts";
import { readEnvelope } from "../read-envelope.ts";
import { CONTENT_TYPE_HEADER, type Message } from "./message.ts";

/** Attribute prefixes of the CloudEvents bindings, in lower case: Kafka, AMQP (two spellings), NATS. */
const PREFIXES = ["ce_", "cloudevents_", "cloudevents:", "ce-"];
const IDENTITY = ["id", "source", "type"] as const;

/** An envelope, and how its message carried it. */
export interface ReadMessage {
  readonly envelope: Envelope;
  /** Whether the body is the whole envelope, not only its data. */
  readonly isStructured: boolean;
}

/**
 * Read a broker's message as a CloudEvent. Unless the content type indicates structured mode, headers that identify an
 * event select binary mode, regardless of the body. Without such headers, the body must be an event that is consistent
 * with any attribute headers.
 *
 * @throws {EnvelopeTooLargeError} if the payload is larger than `maxBytes`, before anything is read
 * @throws {EnvelopeCorruptError} naming the first invalid attribute
 */
export function readMessage(
  { headers, payload }: Pick<Message, "headers" | "payload">,
  options: DecodeOptions = {},
): ReadMessage {
  const { maxBytes = DEFAULT_MAX_BYTES } = options;
  checkByteLimit("maxBytes", maxBytes);
  if (payload.byteLength > maxBytes) throw new EnvelopeTooLargeError(payload.byteLength, maxBytes);
  const lowered = new Map(
    Object.entries(headers).map(([name, value]) => [name.toLowerCase(), value]),
  );
  const contentType = lowered.get(CONTENT_TYPE_HEADER);
  const attributes = attributesOf(lowered);
  if (mediaTypeOf(contentType ?? "") === STRUCTURED_TYPE || attributes.size === 0) {
    return { envelope: readEnvelope(payload, options), isStructured: true };
  }
  if (!IDENTITY.every((name) => attributes.has(name))) {
    const envelope = findAgreeingEvent(payload, attributes, options);
    if (envelope !== undefined) return { envelope, isStructured: true };
  }
  const dataType = attributes.get("datacontenttype") ?? contentType;
  attributes.delete("datacontenttype");
  const envelope = decodeBinaryEvent([...attributes], dataType, payload, options, (value) => value);
  return { envelope, isStructured: false };
}

function attributesOf(headers: ReadonlyMap<string, string>): Map<string, string> {
  const attributes = new Map<string, string>();
  for (const [name, value] of headers) {
    const prefix = PREFIXES.find((known) => name.startsWith(known));
    if (prefix === undefined) continue;
    // Only `ce-` values are percent-encoded, as in HTTP.
    attributes.set(
      name.slice(prefix.length),
      prefix === "ce-" ? (decodeHeaderText(value) ?? value) : value,
    );
  }
  return attributes;
}

/**
 * Read the body as a structured event, and return it if it agrees with the attribute headers. Some producers copy an
 * attribute of a structured event into a header, for filtering.
 */
function findAgreeingEvent(
  payload: Uint8Array,
  attributes: ReadonlyMap<string, string>,
  options: DecodeOptions,
): Envelope | undefined {
  try {
    const envelope = readEnvelope(payload, options);
    return IDENTITY.every(
      (name) => !attributes.has(name) || attributes.get(name) === envelope[name],
    )
      ? envelope
      : undefined;
  } catch {
    return undefined; // fall back to binary mode, whose error names the missing header
  }
}
