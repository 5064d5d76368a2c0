import { eventStream, fromPgPrepared, stoppable } from "@sagascope/core/internal";
import { admitToken } from "../access/admit.ts";
import { database } from "../database/database.ts";
import { type ApiRequest, queryOf } from "../http/api-exchange.ts";
import { untilRevoked } from "../live/while-entitled.ts";
import { refusalOf } from "./client-refusal.ts";
import { processClients } from "./process-client.ts";
import { INSTANCE_PATH, watchQuery } from "./schemas.ts";

export const WATCH_PATH = "/watch";

interface WatchRequest {
  readonly request: ApiRequest;
  readonly machine: string;
  readonly subject: string;
}

/** The response to an admitted watch. If its token is revoked, the stream ends, and the client's next request is refused. */
export async function streamProgress({
  request,
  machine,
  subject,
}: WatchRequest): Promise<Response> {
  const { timeoutMs } = watchQuery.parse(Object.fromEntries(queryOf(request)));
  const { pool } = database();
  const life = request.headers.get("last-event-id") ?? undefined;
  const follow = await processClients(pool).followProgress(machine, subject, life);
  const isRevoked = async (): Promise<boolean> => {
    const path = INSTANCE_PATH + WATCH_PATH;
    const entry = await admitToken(path, fromPgPrepared(pool), request.headers, { machine });
    return entry.kind === "refused";
  };
  const samples = stoppable(async function* (stop) {
    const { signal, end } = untilRevoked(isRevoked, stop);
    const timeout = new AbortController();
    const timer = timeoutMs && setTimeout(() => timeout.abort(), timeoutMs);
    const ended = AbortSignal.any([signal, timeout.signal, request.signal]);
    try {
      yield* follow(ended);
    } catch (error) {
      if (!ended.aborted) throw error;
    } finally {
      clearTimeout(timer);
      end();
    }
  });
  return eventStream(samples, {
    eventOf: ({ life: id, progress: data }) => ({ id, data }),
    failureOf(error) {
      const { code, message, deadLetterId } = Object(error);
      const isOwn = code === "NO_RESULT" || code === "INSTANCE_DELETED";
      if (isOwn) return { code, message, deadLetterId };
      // After an outage, such as a console that a newer release replaces, the client reconnects.
      const { status, body } = refusalOf(error);
      return status === 503 ? undefined : body;
    },
  });
}
