import { StoreUnavailableError } from "@sagascope/core/errors";
import { fromPgPrepared, HttpEventRefusedError } from "@sagascope/core/internal";
import { TooManyRequestsError } from "../access/errors.ts";
import { database } from "../database/database.ts";
import { isDatabaseUnavailable } from "../database/is-database-unavailable.ts";
import { env } from "../env.ts";
import { type ApiRequest, type JsonAnswer, responseOf } from "../http/api-exchange.ts";
import { logError } from "../http/log.ts";
import { countIngestRequest } from "../limits/limits.ts";
import { IngestRefusedError } from "./errors.ts";
import { ingestEvents } from "./ingest-events.ts";

const RETRY_AFTER_SECONDS = "2";

/** {@link answerEvents} for the Next.js route. */
export async function serveEvents(request: Request, topic: string): Promise<Response> {
  return responseOf(await answerEvents(request, topic));
}

/** `POST /api/events/{topic}`: 202 once all events are stored; otherwise an error, and none is stored. */
export async function answerEvents(request: ApiRequest, topic: string): Promise<JsonAnswer> {
  try {
    const { pool } = database();
    const perMinute = env().SAGASCOPE_INGEST_PER_MINUTE;
    const sql = fromPgPrepared(pool);
    const envelopes = await ingestEvents(sql, topic, request, (tokenId) =>
      countIngestRequest(pool, tokenId, perMinute),
    );
    const ids = envelopes.map(({ id }) => id);
    return { status: 202, body: { accepted: ids.length, ids } };
  } catch (error) {
    return refusalOf(error);
  }
}

/** Convert an ingest error to a response. */
export function refusalOf(error: unknown): JsonAnswer {
  if (error instanceof IngestRefusedError || error instanceof HttpEventRefusedError) {
    const { status, message, field, index } = error;
    return { status, body: { error: message, field, index }, headers: challengeOf(status) };
  }
  if (error instanceof TooManyRequestsError) {
    const headers = { "retry-after": String(error.retryAfterSeconds) };
    return { status: 429, body: { error: error.message }, headers };
  }
  if (error instanceof StoreUnavailableError || isDatabaseUnavailable(error)) {
    return {
      status: 503,
      body: { error: "the database cannot be reached; nothing was stored" },
      headers: { "retry-after": RETRY_AFTER_SECONDS },
    };
  }
  const requestId = crypto.randomUUID().slice(0, 8);
  logError("events could not be ingested", {
    requestId,
    cause: error instanceof Error ? error.stack : String(error),
  });
  return { status: 500, body: { error: "something went wrong", requestId } };
}

function challengeOf(status: number): JsonAnswer["headers"] {
  return status === 401 ? { "www-authenticate": 'Bearer realm="sagascope"' } : {};
}
