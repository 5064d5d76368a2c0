// `Client.watch` over server-sent events.

import { createParser, type EventSourceMessage } from "eventsource-parser";
import type { JsonObject } from "../kernel/json.ts";
import { readJson } from "../kernel/read-json.ts";
import { FAILURE_EVENT, HEARTBEAT_MS } from "./event-stream.ts";
import type { ProgressSample } from "./watching.ts";

/** The console sends a comment at once, so a longer wait for the first byte suggests a proxy that buffers responses. */
const FIRST_BYTE_MS = 5_000;
/** Behind such a proxy, the console is asked to end each stream after this time, which makes the proxy pass it on. */
const BUFFERED_STREAM_MS = 1_000;
/** A connection that has missed two heartbeats is lost. */
const SILENCE_MS = 2.5 * HEARTBEAT_MS;

/** What a watch needs from its HTTP client. */
export interface WatchConnection {
  /**
   * Request the stream.
   *
   * @throws the console's refusal
   */
  open(
    query: string,
    headers: Readonly<Record<string, string>>,
    signal: AbortSignal,
  ): Promise<Response>;
  /** Call `abort` if the watch is stopped or the client closed, until the returned function is called. */
  onStop(abort: () => void): () => void;
  errorOf(failure: JsonObject): Error;
  /**
   * Wait before the next connection.
   *
   * @param error - what ended the last one, unless the console or a proxy did so in an orderly way
   * @throws unless the watch should continue
   */
  recover(error?: unknown): Promise<void>;
}

/** The samples that the console sends, through any number of connections. Each connection begins with a new read. */
export async function* streamProgress(
  connection: WatchConnection,
): AsyncGenerator<ProgressSample, never> {
  let life: string | undefined;
  let isBuffered = false;
  for (;;) {
    const controller = new AbortController();
    const release = connection.onStop(() => controller.abort());
    let [hasBytes, isSilent] = [false, false];
    const inTime = <Result>(read: Promise<Result>): Promise<Result> => {
      const giveUp = (): void => {
        isSilent = true;
        controller.abort();
      };
      const timer = setTimeout(giveUp, hasBytes || isBuffered ? SILENCE_MS : FIRST_BYTE_MS);
      return read.finally(() => clearTimeout(timer));
    };
    let failure: JsonObject | undefined;
    let lost: unknown;
    try {
      const query = isBuffered ? `?timeoutMs=${BUFFERED_STREAM_MS}` : "";
      const headers: Record<string, string> = life === undefined ? {} : { "last-event-id": life };
      const beganMs = Date.now();
      const { body } = await inTime(connection.open(query, headers, controller.signal));
      for await (const events of readEvents(body, inTime)) {
        // A prompt answer shows that the earlier silence was an outage.
        isBuffered &&= Date.now() - beganMs >= BUFFERED_STREAM_MS / 2;
        hasBytes = true;
        // Events that arrive together have waited for a slow consumer, who needs only the newest.
        const newest = events.findLast(({ event }) => event === undefined);
        life = newest?.id ?? life;
        if (newest) yield { life: life ?? "", progress: readJson(newest.data) };
        controller.signal.throwIfAborted();
        const failed = events.find(({ event }) => event === FAILURE_EVENT);
        failure ??= failed && JSON.parse(failed.data);
      }
    } catch (error) {
      if (isSilent && !hasBytes && !isBuffered) isBuffered = true;
      else lost = error;
    } finally {
      release();
      controller.abort();
    }
    if (failure !== undefined) throw connection.errorOf(failure);
    await connection.recover(lost);
  }
}

/** The events of each chunk. A chunk has none if it holds only a comment, or part of an event. */
async function* readEvents(
  body: Response["body"],
  inTime: <Result>(read: Promise<Result>) => Promise<Result>,
): AsyncGenerator<readonly EventSourceMessage[], void> {
  const events: EventSourceMessage[] = [];
  const parser = createParser({ onEvent: (event) => events.push(event) });
  const decoder = new TextDecoder();
  for (const reader = body?.getReader(); reader; ) {
    const { done, value } = await inTime(reader.read());
    if (done) return;
    parser.feed(decoder.decode(value, { stream: true }));
    yield events.splice(0);
  }
}
