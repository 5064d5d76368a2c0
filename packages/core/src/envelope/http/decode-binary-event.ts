import type { EnvelopeChecks } from "../build-envelope.ts";
import { isCredentialBearing } from "../check-extensions.ts";
import type { Envelope } from "../envelope.ts";
import { ATTEMPT_EXTENSION, DEFAULT_CONTENT_TYPE } from "../envelope.ts";
import { EnvelopeCorruptError } from "../errors.ts";
import { readData, receivedEnvelope } from "../read-envelope.ts";
import { decodeHeaderText } from "./header-text.ts";

/** Attributes that binary mode carries in `content-type` and the body, rather than in their own headers. */
const NON_HEADER_ATTRIBUTES: ReadonlySet<string> = new Set([
  "datacontenttype",
  "data",
  "data_base64",
]);
const DIGITS = /^\d{1,15}$/;

/**
 * Decode a binary-mode event.
 *
 * Headers are untyped, so extensions are strings, except for the attempt counter, which is parsed as a number.
 *
 * @param headers attribute names with their undecoded header values
 * @param decodeText decodes a value, or returns undefined if it is malformed; HTTP percent-decoding by default
 * @throws {EnvelopeCorruptError} naming the first invalid attribute
 */
export function decodeBinaryEvent(
  headers: readonly (readonly [string, string])[],
  contentType: string | undefined,
  body: Uint8Array,
  checks: EnvelopeChecks,
  decodeText: (value: string) => string | undefined = decodeHeaderText,
): Envelope {
  const attributes: [string, unknown][] = [];
  for (const [name, value] of headers) {
    if (isCredentialBearing(name)) continue;
    const text = readValue(name, value, decodeText);
    attributes.push([name, name === ATTEMPT_EXTENSION && DIGITS.test(text) ? Number(text) : text]);
  }
  return receivedEnvelope(attributes, readData(body, contentType || DEFAULT_CONTENT_TYPE), checks);
}

function readValue(
  name: string,
  value: string,
  decodeText: (value: string) => string | undefined,
): string {
  if (NON_HEADER_ATTRIBUTES.has(name)) {
    throw new EnvelopeCorruptError(name, "has no header of its own: use content-type and the body");
  }
  const text = decodeText(value);
  if (text === undefined) throw new EnvelopeCorruptError(name, "must be percent-encoded UTF-8");
  return text;
}
