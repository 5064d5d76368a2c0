import { isJsonObject, type JsonValue } from "../kernel/json.ts";
import { memberTexts, parseExact } from "../kernel/json-text.ts";
import { decodeUtf8 } from "../kernel/parse-json.ts";
import { buildEnvelope, type EnvelopeChecks } from "./build-envelope.ts";
import { isJsonType } from "./content-type.ts";
import { bytesOfBase64, DATA_BASE64, dataFromBytes } from "./data-bytes.ts";
import { type DecodeOptions, decodeJson } from "./decode-envelope.ts";
import { type Envelope, isEnvelopeAttribute } from "./envelope.ts";
import { EnvelopeCorruptError } from "./errors.ts";

const BYTES_TYPE = "application/octet-stream";
const UNSET_WHEN_EMPTY = new Set(["correlationid", "causationid", "traceparent", "tracestate"]);
/** Matches a `traceparent` with an all-zero trace id or span id, which tracers write when tracing is off. */
const NO_TRACE = /^[0-9a-f]{2}-(?:0{32}-[0-9a-f]{16}|[0-9a-f]{32}-0{16})-[0-9a-f]{2}$/;

/** The data of an event, and its JSON text if it arrived as JSON. */
interface ReceivedData {
  readonly data: unknown;
  readonly datacontenttype: unknown;
  readonly dataText?: () => string | undefined;
}

/**
 * Read a CloudEvent as real producers write it. Unlike the strict `decodeEnvelope`, this treats null and placeholder attributes
 * as unset and accepts long and mixed-case extension names. Numbers beyond ±(2^53 − 1) appear in `data` as strings, and encoding
 * the envelope writes `data` exactly as it was sent.
 *
 * @throws {EnvelopeTooLargeError} if the text is larger than `maxBytes`
 * @throws {EnvelopeCorruptError} naming the first invalid attribute
 */
export function readEnvelope(input: string | Uint8Array, options: DecodeOptions = {}): Envelope {
  const parsed = decodeJson(input, options.maxBytes);
  return readParsedEnvelope(typeof input === "string" ? input : decodeUtf8(input), parsed, options);
}

/** {@link readEnvelope} for a text that was already parsed. */
export function readParsedEnvelope(
  text: string,
  parsed: JsonValue,
  checks: EnvelopeChecks,
): Envelope {
  return readEventObject(parseExact(text, parsed), checks, () => memberTexts(text).get("data"));
}

/** {@link readEnvelope} for an object in the CloudEvents JSON format. */
export function readEventObject(
  event: unknown,
  checks: EnvelopeChecks,
  dataText?: ReceivedData["dataText"],
): Envelope {
  if (!isJsonObject(event)) throw new EnvelopeCorruptError(undefined, "must be a JSON object");
  const { data, datacontenttype, [DATA_BASE64]: base64 } = event;
  const attributes = Object.entries(event).filter(([name]) => name !== DATA_BASE64);
  if (base64 === undefined || base64 === null) {
    return receivedEnvelope(attributes, { data, datacontenttype, dataText }, checks);
  }
  if (data !== undefined && data !== null) {
    throw new EnvelopeCorruptError(DATA_BASE64, "must not be combined with 'data'");
  }
  return receivedEnvelope(attributes, readData(bytesOfBase64(base64), datacontenttype), checks);
}

/** Build an envelope from received attributes and extensions, leaving out those that are unset. */
export function receivedEnvelope(
  attributes: readonly (readonly [string, unknown])[],
  { data, datacontenttype, dataText }: ReceivedData,
  { time }: EnvelopeChecks,
): Envelope {
  const parts: Record<string, unknown> = {};
  const extensions: (readonly [string, unknown])[] = [];
  for (const [name, value] of attributes) {
    if (isUnset(name, value)) continue;
    if (isEnvelopeAttribute(name)) parts[name] = value;
    else extensions.push([name, value]);
  }
  parts.data = data;
  parts.datacontenttype = datacontenttype;
  if (extensions.length > 0) parts.extensions = Object.fromEntries(extensions);
  return buildEnvelope(parts, { time }, undefined, { dataText });
}

/** Decode data by its content type. Without one, bytes that are not JSON are kept as bytes. */
export function readData(bytes: Uint8Array, datacontenttype: unknown): ReceivedData {
  const type = typeof datacontenttype === "string" ? datacontenttype : "";
  try {
    const data = dataFromBytes(bytes, type);
    if (data === undefined || !isJsonType(type)) return { data, datacontenttype };
    const text = decodeUtf8(bytes);
    return { data, datacontenttype, dataText: () => text };
  } catch (error) {
    if (datacontenttype || !(error instanceof EnvelopeCorruptError)) throw error;
    return readData(bytes, BYTES_TYPE);
  }
}

function isUnset(name: string, value: unknown): boolean {
  if (value === "") return UNSET_WHEN_EMPTY.has(name);
  return (
    value === null || (name === "traceparent" && typeof value === "string" && NO_TRACE.test(value))
  );
}
