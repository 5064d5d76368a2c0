import { decodeHttpEvents, type Envelope } from "@sagascope/core";
import {
  findRequestTraceparent,
  findTopicRouting,
  withTraceparent,
} from "@sagascope/core/internal";
import { publishEvents, type Sql, scheduleEvents } from "@sagascope/core/postgres";
import { type ApiRequest, queryOf, type RequestHeaders } from "../http/api-exchange.ts";
import { BodyTooLargeError, BodyTooSlowError, readBody } from "../http/read-body.ts";
import { checkEnvelopes, EVENT_BYTES_MAX } from "./check-envelopes.ts";
import { IngestRefusedError } from "./errors.ts";
import { readSchedule } from "./read-schedule.ts";
import { requireToken } from "./require-token.ts";

/** The content type of batched mode, as defined by the HTTP binding of CloudEvents 1.0. */
const BATCH_TYPE = "application/cloudevents-batch+json";
const BATCH_BYTES_MAX = 8 * 1_048_576;
const BATCH_EVENTS_MAX = 1_000;

/**
 * Publish a request's CloudEvents to a topic, atomically. The token is checked first, then the body's size, then its
 * shape. With `?delayMs=` or `?deliverAt=` the events are scheduled for later, under `?key=` if given.
 *
 * @param takePermit - throws if the token has exceeded its rate limit
 * @returns the stored events, after the transaction has committed
 * @throws {IngestRefusedError} or core's `HttpEventRefusedError`, with the HTTP status
 * @throws {StoreUnavailableError} if the database is unreachable; the events may be resent with the same ids
 */
export async function ingestEvents(
  sql: Sql,
  topic: string,
  request: ApiRequest,
  takePermit: (tokenId: string) => Promise<void> = async () => {},
): Promise<readonly Envelope[]> {
  await takePermit((await requireToken(sql, request.headers, topic)).id);
  requireUncompressed(request.headers);
  const routing = await findTopicRouting(sql, topic);
  if (routing === undefined) {
    throw new IngestRefusedError(404, `topic '${topic}' is not declared`);
  }
  const schedule = readSchedule(queryOf(request));
  const maxBytes = isBatch(request.headers) ? BATCH_BYTES_MAX : EVENT_BYTES_MAX;
  const body = await readCapped(request, maxBytes);
  const traceparent = findRequestTraceparent(request.headers);
  const envelopes = decodeHttpEvents({
    headers: request.headers,
    body,
    maxBytes,
    maxBatch: BATCH_EVENTS_MAX,
  }).map((envelope) => withTraceparent(envelope, traceparent));
  checkEnvelopes(envelopes, routing);
  if (schedule === undefined) {
    await publishEvents(sql, { topic, envelopes, direction: "received" });
    return envelopes;
  }
  if (schedule.key !== undefined && envelopes.length > 1) {
    throw new IngestRefusedError(400, "key names one event, the batch has more", { field: "key" });
  }
  const later = envelopes.map((envelope) => ({ topic, envelope, ...schedule }));
  await scheduleEvents(sql, later, "received");
  return envelopes;
}

function isBatch(headers: RequestHeaders): boolean {
  return headers.get("content-type")?.toLowerCase().startsWith(BATCH_TYPE) ?? false;
}

async function readCapped(request: ApiRequest, bytesMax: number): Promise<Uint8Array> {
  try {
    return await readBody(request, bytesMax);
  } catch (error) {
    if (error instanceof BodyTooLargeError) {
      throw new IngestRefusedError(413, error.message, { field: "body" });
    }
    if (error instanceof BodyTooSlowError) {
      throw new IngestRefusedError(408, error.message, { field: "body" });
    }
    throw error;
  }
}

/** Compressed bodies are refused, because a few kilobytes can expand to gigabytes and bypass the size limit. */
function requireUncompressed(headers: RequestHeaders): void {
  const encoding = headers.get("content-encoding")?.trim().toLowerCase();
  if (!encoding || encoding === "identity") return;
  throw new IngestRefusedError(
    415,
    `content-encoding '${encoding.slice(0, 40)}' is not supported: send the body uncompressed`,
    {
      field: "content-encoding",
    },
  );
}
