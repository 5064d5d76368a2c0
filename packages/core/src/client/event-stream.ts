// Responses with server-sent events. Needs only the globals of the web platform.

import type { InstanceProgress } from "./client.ts";

/** The interval of the comments that keep a stream open. It is below the idle timeouts of common proxies. */
export const HEARTBEAT_MS = 15_000;

/** The name of the event that ends a watch which has failed. `EventSource` uses `error` for its own purposes. */
export const FAILURE_EVENT = "failure";

export const EVENT_STREAM = "text/event-stream";

/** `no-transform` keeps Next.js and CDNs from compressing the stream, which buffers it. nginx needs a header of its own. */
const HEADERS = {
  "content-type": EVENT_STREAM,
  "cache-control": "no-store, no-transform",
  "x-accel-buffering": "no",
};

/** How the values of an iterator become events. */
interface EventFormat<Value> {
  eventOf(value: Value): { readonly data: object; readonly id?: string };
  /** The data of the last event, or undefined to end the stream without one. It may throw, which breaks the connection. */
  failureOf(error: unknown): object | undefined;
}

/** Stream an iterator's values as the receiver reads them, and stop the iterator if the receiver leaves. */
export function eventStream<Value>(
  values: AsyncIterator<Value>,
  { eventOf, failureOf }: EventFormat<Value>,
): Response {
  const encoder = new TextEncoder();
  let heartbeat: ReturnType<typeof setInterval> | undefined;
  let isCancelled = false;

  const nextEvent = async (): Promise<string | undefined> => {
    try {
      const next = await values.next();
      if (next.done) return undefined;
      const { data, id } = eventOf(next.value);
      return `${id ? `id: ${id}\n` : ""}data: ${JSON.stringify(data)}\n\n`;
    } catch (error) {
      const failure = failureOf(error);
      return failure && `event: ${FAILURE_EVENT}\ndata: ${JSON.stringify(failure)}\n\n`;
    }
  };

  const body = new ReadableStream<Uint8Array>({
    // Servers send the headers with the first bytes.
    start: (stream) => stream.enqueue(encoder.encode(":\n\n")),
    async pull(stream) {
      heartbeat = setInterval(() => stream.enqueue(encoder.encode(":\n\n")), HEARTBEAT_MS);
      const event = await nextEvent().finally(() => clearInterval(heartbeat));
      if (isCancelled) return;
      if (event === undefined) stream.close();
      else stream.enqueue(encoder.encode(event));
    },
    async cancel() {
      isCancelled = true;
      clearInterval(heartbeat);
      await values.return?.();
    },
  });
  return new Response(body, { headers: HEADERS });
}

/**
 * The response of a route handler that passes `client.watch` on to a browser's `EventSource`. Each message is the JSON of an
 * {@link InstanceProgress}. If the start became a dead letter or the instance was deleted, the stream ends with the event
 * `failure`, which holds only the error's `code`. Any other error breaks the connection, so that the browser reconnects.
 */
export function progressResponse(watch: AsyncIterable<Pick<InstanceProgress, "status">>): Response {
  return eventStream(watch[Symbol.asyncIterator](), {
    eventOf: (data) => ({ data }),
    failureOf(error) {
      // By code, because a bundler may duplicate the error classes.
      const { code } = Object(error) as { readonly code?: unknown };
      if (code === "NO_RESULT" || code === "INSTANCE_DELETED") return { code };
      throw error;
    },
  });
}
