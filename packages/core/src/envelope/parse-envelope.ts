import { isJsonObject } from "../kernel/json.ts";
import type { EnvelopeChecks } from "./build-envelope.ts";
import { buildEnvelope } from "./build-envelope.ts";
import { DATA_BASE64, dataFromBase64 } from "./data-bytes.ts";
import type { Envelope } from "./envelope.ts";
import { DEFAULT_CONTENT_TYPE, isEnvelopeAttribute } from "./envelope.ts";
import { EnvelopeCorruptError } from "./errors.ts";

/**
 * Validate a parsed object in the CloudEvents JSON format, where attributes and extensions are both top-level members.
 *
 * Every name that is not a built-in attribute is an extension, including `dataschema`. `data_base64` is decoded by
 * content type; see `dataFromBytes`.
 *
 * @throws {EnvelopeCorruptError} naming the first attribute that is missing or malformed
 */
export function parseEnvelope(value: unknown, checks: EnvelopeChecks = {}): Envelope {
  if (!isJsonObject(value)) throw new EnvelopeCorruptError(undefined, "must be a JSON object");
  const parts: Record<string, unknown> = {};
  const extensions: [string, unknown][] = [];
  for (const name of Object.keys(value)) {
    if (isEnvelopeAttribute(name)) parts[name] = value[name];
    else if (name !== DATA_BASE64) extensions.push([name, value[name]]);
  }
  if (extensions.length > 0) parts.extensions = Object.fromEntries(extensions);
  const base64 = value[DATA_BASE64];
  if (base64 !== undefined && base64 !== null) parts.data = bytesOf(base64, parts);
  return buildEnvelope(parts, checks);
}

function bytesOf(base64: unknown, parts: Readonly<Record<string, unknown>>): unknown {
  if (parts.data !== undefined && parts.data !== null) {
    throw new EnvelopeCorruptError(DATA_BASE64, "must not be set together with 'data'");
  }
  const { datacontenttype = DEFAULT_CONTENT_TYPE } = parts;
  return dataFromBase64(base64, String(datacontenttype ?? DEFAULT_CONTENT_TYPE));
}
