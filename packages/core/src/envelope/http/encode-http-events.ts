import { binaryAttributesOf } from "../binary-attributes.ts";
import { ensureEnvelope } from "../build-envelope.ts";
import { dataToBytes } from "../data-bytes.ts";
import type { EncodeOptions } from "../encode-envelope.ts";
import { encodeEnvelope } from "../encode-envelope.ts";
import type { Envelope } from "../envelope.ts";
import { STRUCTURED_TYPE } from "./decode-http-events.ts";
import { encodeHeaderText } from "./header-text.ts";

/** Headers and body of an HTTP request or response. Header names are lower-case. */
export interface HttpEventMessage {
  readonly headers: Readonly<Record<string, string>>;
  readonly body: Uint8Array;
}

/**
 * Encode an event in binary mode: attributes as `ce-` headers, and the data as the body.
 *
 * @throws {EnvelopeCorruptError} if the content type is not JSON and the data is neither text nor bytes
 */
export function encodeHttpBinary(envelope: Envelope): HttpEventMessage {
  const checked = ensureEnvelope(envelope);
  const headers = binaryAttributesOf(checked).map(
    ([name, value]) => [`ce-${name}`, encodeHeaderText(value)] as const,
  );
  return {
    headers: { "content-type": checked.datacontenttype, ...Object.fromEntries(headers) },
    body: dataToBytes(checked),
  };
}

/**
 * Write an event in structured mode.
 *
 * @throws {EnvelopeTooLargeError} if it is larger than `maxBytes`
 */
export function encodeHttpStructured(
  envelope: Envelope,
  options: EncodeOptions = {},
): HttpEventMessage {
  return {
    headers: { "content-type": `${STRUCTURED_TYPE}; charset=utf-8` },
    body: Buffer.from(encodeEnvelope(envelope, options), "utf8"),
  };
}
