import { encodeEnvelope } from "../envelope/encode-envelope.ts";
import type { Envelope } from "../envelope/envelope.ts";
import { EnvelopeTooLargeError } from "../envelope/errors.ts";
import { encodeBody } from "../envelope/messages/encode-body.ts";
import { readEnvelope } from "../envelope/read-envelope.ts";
import type { EncodeMessage } from "./broker.ts";
import type { AddressedMessage } from "./broker-driver.ts";
import { STRUCTURED_CONTENT_TYPE } from "./read-arrival.ts";

/** Build the message for an existing address. Without `encode`, an envelope given as text is sent byte for byte. */
export function addressedMessage(
  given: Envelope | string,
  encode: EncodeMessage | undefined,
  maxBytes: number,
): AddressedMessage {
  const envelope = typeof given === "string" ? readEnvelope(given) : given;
  const { body, contentType, headers = {} } = encode?.(envelope) ?? structured(given);
  const encoded = encodeBody(body);
  const { payload } = encoded;
  if (payload.byteLength > maxBytes) throw new EnvelopeTooLargeError(payload.byteLength, maxBytes);
  const { id, type, subject = "" } = envelope;
  return {
    id,
    type,
    subject,
    headers,
    body: payload,
    contentType: contentType ?? encoded.contentType,
  };
}

function structured(given: Envelope | string): ReturnType<EncodeMessage> {
  const body = typeof given === "string" ? given : encodeEnvelope(given);
  return { body, contentType: STRUCTURED_CONTENT_TYPE };
}

export function withContentType({ headers, contentType }: AddressedMessage): [string, string][] {
  return Object.entries({ ...(contentType && { "content-type": contentType }), ...headers });
}
