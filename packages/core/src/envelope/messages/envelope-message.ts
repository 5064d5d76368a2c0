import { binaryAttributesOf } from "../binary-attributes.ts";
import { dataToBytes } from "../data-bytes.ts";
import type { DecodeOptions } from "../decode-envelope.ts";
import type { Envelope } from "../envelope.ts";
import { readEnvelope } from "../read-envelope.ts";
import { isRfc3339 } from "../rfc3339.ts";
import { CONTENT_TYPE_HEADER, createMessage, type Message } from "./message.ts";
import { readMessage } from "./read-message.ts";

/** The attribute header prefix of the CloudEvents Kafka binding. Values are plain UTF-8. */
const ATTRIBUTE_PREFIX = "ce_";

/** One envelope, as dispatched to a relay. */
interface DispatchedEnvelope {
  readonly topic: string;
  /** The envelope's text as it was received. */
  readonly envelope: string;
  /** The ordering key, which differs from the `subject` attribute on a topic with `keyFrom`. */
  readonly subject?: string;
  readonly attempt: number;
}

/**
 * The broker message for an envelope: its data as payload, its subject as key, its attributes as `ce_` headers
 * (CloudEvents Kafka binding 1.0, binary mode), and its correlation id as `correlation_id`.
 *
 * @throws {EnvelopeCorruptError} if the text is not an envelope, or its data is neither JSON, text nor bytes of its
 *   content type
 */
export function messageOf({
  topic,
  envelope: text,
  subject,
  attempt,
}: DispatchedEnvelope): Message {
  const envelope = readEnvelope(text);
  const { id, time, datacontenttype, correlationid } = envelope;
  const key = subject || envelope.subject;
  return createMessage({
    id,
    topic,
    body: dataToBytes(envelope),
    ...(key === undefined ? {} : { key }),
    headers: { [CONTENT_TYPE_HEADER]: datacontenttype, ...attributeHeaders(envelope) },
    correlationId: correlationid ?? id,
    attempts: attempt,
    ...createdAtOf(time),
  });
}

/**
 * Read a broker's message as an envelope, in the structured or binary mode of CloudEvents. Headers that look
 * credential-bearing are dropped.
 *
 * @throws {EnvelopeTooLargeError} if the payload is larger than `maxBytes`, before anything is read
 * @throws {EnvelopeCorruptError} naming the first invalid attribute
 */
export function envelopeOfMessage(
  message: Pick<Message, "headers" | "payload">,
  options: DecodeOptions = {},
): Envelope {
  const { headers, payload } = message;
  return readMessage({ headers, payload }, options).envelope;
}

/**
 * Convert an envelope's `time` to `createdAt`, which is omitted if the conversion fails: producers may send any string
 * as `time`, and `Date` cannot represent a leap second.
 */
function createdAtOf(time: string | undefined): Pick<Message, "createdAt"> {
  if (time === undefined || !isRfc3339(time)) return {};
  const createdAt = new Date(time);
  return Number.isNaN(createdAt.getTime()) ? {} : { createdAt };
}

function attributeHeaders(envelope: Envelope): Record<string, string> {
  return Object.fromEntries(
    binaryAttributesOf(envelope).map(([name, value]) => [`${ATTRIBUTE_PREFIX}${name}`, value]),
  );
}
