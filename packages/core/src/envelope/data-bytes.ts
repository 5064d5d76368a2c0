import { InvalidJsonError } from "../kernel/errors.ts";
import type { JsonValue } from "../kernel/json.ts";
import { isJsonObject } from "../kernel/json.ts";
import { parseExact } from "../kernel/json-text.ts";
import { decodeUtf8, notJsonProblem, parseJson } from "../kernel/parse-json.ts";
import { charsetOf, isJsonType, isTextType } from "./content-type.ts";
import { dataTextOf } from "./data-text.ts";
import type { Envelope } from "./envelope.ts";
import { EnvelopeCorruptError } from "./errors.ts";

/**
 * The member of the CloudEvents JSON format that holds binary data. It is also the only key of an envelope's `data`
 * when that data is binary.
 */
export const DATA_BASE64 = "data_base64";

const BASE64 = /^(?:[A-Za-z0-9+/]{4})*(?:[A-Za-z0-9+/]{2}==|[A-Za-z0-9+/]{3}=)?$/;
const UTF8_CHARSETS: ReadonlySet<string> = new Set(["utf-8", "utf8", "us-ascii"]);

/**
 * Decode a message body into event data. JSON types are parsed, and UTF-8 text becomes a string. Anything else becomes
 * `{ data_base64 }`, an object, so that binary data can also be a machine event's payload.
 *
 * @returns `undefined` if the body is empty
 * @throws {EnvelopeCorruptError} if the content type is JSON but the body is not
 */
export function dataFromBytes(bytes: Uint8Array, contentType: string): JsonValue | undefined {
  if (bytes.byteLength === 0) return undefined;
  if (isJsonType(contentType)) return parseData(bytes);
  if (isTextType(contentType) && UTF8_CHARSETS.has(charsetOf(contentType) ?? "utf-8")) {
    try {
      return decodeUtf8(bytes);
    } catch (error) {
      if (!(error instanceof InvalidJsonError)) throw error;
    }
  }
  return { [DATA_BASE64]: Buffer.from(bytes).toString("base64") };
}

/**
 * Data from the `data_base64` member of a structured event.
 *
 * @throws {EnvelopeCorruptError} if it is not base64 text
 */
export function dataFromBase64(value: unknown, contentType: string): JsonValue | undefined {
  return dataFromBytes(bytesOfBase64(value), contentType);
}

/** @throws {EnvelopeCorruptError} if the value is not base64 text */
export function bytesOfBase64(value: unknown): Uint8Array {
  if (typeof value !== "string" || !BASE64.test(value)) {
    throw new EnvelopeCorruptError(DATA_BASE64, "must be base64 text");
  }
  return Buffer.from(value, "base64");
}

/** The base64 text of an envelope's binary data, or `undefined` if the data is not binary. */
export function base64Of({ data, datacontenttype }: Envelope): string | undefined {
  if (!isJsonObject(data) || !(DATA_BASE64 in data) || isJsonType(datacontenttype))
    return undefined;
  const [[key, value] = [], ...others] = Object.entries(data);
  if (key !== DATA_BASE64 || others.length > 0) return undefined;
  return typeof value === "string" && value !== "" && BASE64.test(value) ? value : undefined;
}

/**
 * Encode an envelope's data as a binary-mode message body.
 *
 * @throws {EnvelopeCorruptError} if the content type is not JSON and the data is neither text nor bytes
 */
export function dataToBytes(envelope: Envelope): Uint8Array {
  const { data, datacontenttype } = envelope;
  if (data === undefined) return new Uint8Array();
  if (isJsonType(datacontenttype))
    return Buffer.from(dataTextOf(envelope) ?? JSON.stringify(data), "utf8");
  if (typeof data === "string") return Buffer.from(data, "utf8");
  const base64 = base64Of(envelope);
  if (base64 !== undefined) return Buffer.from(base64, "base64");
  throw new EnvelopeCorruptError(
    "data",
    "must be text or bytes, since its content type is not JSON",
  );
}

function parseData(bytes: Uint8Array): JsonValue {
  try {
    const text = decodeUtf8(bytes);
    return parseExact(text, parseJson(text, { maxBytes: bytes.byteLength }));
  } catch (error) {
    if (!(error instanceof InvalidJsonError)) throw error;
    throw new EnvelopeCorruptError("data", notJsonProblem(error), { cause: error });
  }
}
