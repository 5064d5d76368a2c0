import { memberTexts } from "../../kernel/json-text.ts";
import { checkByteLimit, decodeUtf8 } from "../../kernel/parse-json.ts";
import type { EnvelopeChecks } from "../build-envelope.ts";
import { charsetOf, mediaTypeOf } from "../content-type.ts";
import { decodeJson } from "../decode-envelope.ts";
import type { Envelope } from "../envelope.ts";
import { DEFAULT_MAX_BYTES } from "../envelope.ts";
import { EnvelopeCorruptError, EnvelopeTooLargeError } from "../errors.ts";
import { readEnvelope, readParsedEnvelope } from "../read-envelope.ts";
import { decodeBinaryEvent } from "./decode-binary-event.ts";
import { HttpEventRefusedError } from "./errors.ts";
import type { HttpHeaders } from "./http-headers.ts";
import { attributeHeadersOf, eventHeadersOf } from "./http-headers.ts";

/** Content type of one event in structured mode. */
export const STRUCTURED_TYPE = "application/cloudevents+json";

/** Content type of several events in batched mode. */
export const BATCH_TYPE = "application/cloudevents-batch+json";

/** Default maximum number of events per request. */
export const DEFAULT_MAX_BATCH = 100;

/** An HTTP request that carries events, with the limits to apply. */
export interface HttpEventRequest extends EnvelopeChecks {
  readonly headers: HttpHeaders;
  readonly body: Uint8Array;
  /** Maximum size of the whole body in bytes, inclusive; 1 MiB by default. */
  readonly maxBytes?: number;
  /** Maximum number of events in a batch; 100 by default. */
  readonly maxBatch?: number;
}

/**
 * Decode the CloudEvents in an HTTP request (HTTP binding 1.0). Structured and batched modes are detected by content
 * type, and binary mode by `ce-` headers. Either all events are accepted or none; an empty batch returns an empty list.
 *
 * Only `ce-` headers become attributes, and those that look like credentials are dropped, so a request's
 * `Authorization` can never end up in an envelope.
 *
 * @throws {HttpEventRefusedError} with the response status and the invalid field
 */
export function decodeHttpEvents(request: HttpEventRequest): Envelope[] {
  const { body, maxBytes = DEFAULT_MAX_BYTES } = request;
  checkByteLimit("maxBytes", maxBytes);
  const headers = eventHeadersOf(request.headers);
  const contentType = headers.get("content-type") ?? "";
  const media = mediaTypeOf(contentType);
  if (media.startsWith("application/cloudevents")) checkCloudEventsType(media, contentType);
  if (body.byteLength > maxBytes) {
    const problem = `the body is ${body.byteLength} bytes, the limit is ${maxBytes}`;
    throw new HttpEventRefusedError(413, problem, { field: "body" });
  }
  if (media === STRUCTURED_TYPE) {
    return [orRefuse(() => readEnvelope(body, { maxBytes, time: request.time }))];
  }
  if (media === BATCH_TYPE) return decodeBatch(request, maxBytes);
  return [orRefuse(() => decodeBinary(request, headers), binaryField)];
}

function checkCloudEventsType(media: string, contentType: string): void {
  const spoken = media === STRUCTURED_TYPE || media === BATCH_TYPE;
  if (spoken && (charsetOf(contentType) ?? "utf-8") === "utf-8") return;
  const problem = spoken
    ? "the charset must be utf-8"
    : `the content type must be ${STRUCTURED_TYPE}`;
  throw new HttpEventRefusedError(415, `${problem} or ${BATCH_TYPE}`, { field: "content-type" });
}

function decodeBatch(request: HttpEventRequest, maxBytes: number): Envelope[] {
  const { body, maxBatch = DEFAULT_MAX_BATCH } = request;
  const items: unknown = orRefuse(() => decodeJson(body, maxBytes));
  if (!Array.isArray(items)) {
    throw new HttpEventRefusedError(400, "a batch must be a JSON array", { field: "body" });
  }
  if (items.length > maxBatch) {
    const problem = `the batch has ${items.length} events, the limit is ${maxBatch}`;
    throw new HttpEventRefusedError(413, problem, { field: "body" });
  }
  return [...memberTexts(decodeUtf8(body)).values()].map((text, index) =>
    orRefuse(
      () => readParsedEnvelope(text, items[index], { time: request.time }),
      undefined,
      index,
    ),
  );
}

function decodeBinary(request: HttpEventRequest, headers: ReadonlyMap<string, string>): Envelope {
  const attributes = attributeHeadersOf(headers);
  if (attributes.length === 0) {
    const problem = `the request is not a CloudEvent: send ${STRUCTURED_TYPE}, ${BATCH_TYPE}, or ce- headers`;
    throw new HttpEventRefusedError(415, problem, { field: "content-type" });
  }
  return decodeBinaryEvent(attributes, headers.get("content-type"), request.body, request);
}

/** The header or request part that carries an attribute in binary mode. */
function binaryField(attribute: string): string {
  if (attribute === "datacontenttype") return "content-type";
  return attribute === "data" ? "body" : `ce-${attribute}`;
}

function orRefuse<T>(
  decode: () => T,
  fieldOf: (attribute: string) => string = (attribute) => attribute,
  index?: number,
): T {
  try {
    return decode();
  } catch (error) {
    if (!(error instanceof EnvelopeCorruptError)) throw error;
    const status = error instanceof EnvelopeTooLargeError ? 413 : 400;
    const field = error.attribute === undefined ? "body" : fieldOf(error.attribute);
    throw new HttpEventRefusedError(status, error.message, { field, index, cause: error });
  }
}
