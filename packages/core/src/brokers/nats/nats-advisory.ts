import type { JsMsg, StoredMsg } from "@nats-io/jetstream";
import type { RawMessage } from "../../envelope/messages/raw-message.ts";
import { valueAt } from "../../kernel/json-pointer.ts";
import { type FailedMessage, unrecordedError } from "../dead-letter-queue.ts";
import { BrokerAddressMissingError } from "../errors.ts";
import { bodyJson } from "../message-field.ts";
import { countOf, textHeaders, textOf, timeOf } from "../raw-headers.ts";
import { type JetStreamConnection, rawHeadersOf } from "./nats-connection.ts";

const ADVISORY = /^io\.nats\.jetstream\.advisory\.v1\.(max_deliver|terminated)$/;
/** What the client accepts as the name of a stream or consumer. */
const NAME = /^[^\s.*>/\\]+$/;
/** In a cluster, a message and its advisory may be stamped by different servers. */
const CLOCK_SKEW_MS = 5_000;

/** The message that an advisory points to. Any other message in the stream is a dead letter itself. */
export async function failedMessageOf(
  nats: JetStreamConnection,
  received: JsMsg,
): Promise<FailedMessage> {
  const { stream: from, timestampNanos } = received.info;
  const ownHeaders = rawHeadersOf(received.headers);
  const itself: FailedMessage = {
    id: `${received.seq} ${timestampNanos}`,
    error: unrecordedError(from),
    message: {
      body: received.data,
      headers: textHeaders(ownHeaders),
      rawHeaders: ownHeaders,
      properties: { subject: received.subject },
    },
  };
  const advisory = bodyJson(received.data);
  const field = (name: string) => textOf(valueAt(advisory, `/${name}`)) ?? "";
  const kind = ADVISORY.exec(field("type"))?.[1];
  const [stream, consumer, seq] = [field("stream"), field("consumer"), Number(field("stream_seq"))];
  const isPointer =
    NAME.test(stream) && NAME.test(consumer) && Number.isSafeInteger(seq) && seq > 0;
  if (kind === undefined || !isPointer) return itself;

  const failure = { attempts: countOf(field("deliveries")), failedAt: timeOf(field("timestamp")) };
  const stored = await findFailed(nats, stream, seq, failure.failedAt ?? received.time).catch(
    (error: unknown) => {
      if (!(error instanceof BrokerAddressMissingError)) throw error;
    },
  );
  if (!stored) {
    const message = `consumer ${consumer} failed on a message that stream ${stream} no longer holds`;
    return { ...itself, ...failure, error: { name: "MessageGone", message } };
  }
  const rawHeaders = rawHeadersOf(stored.header);
  const headers = textHeaders(rawHeaders);
  const reason = field("reason") === "" ? "" : `: ${field("reason")}`;
  return {
    ...failure,
    id: itself.id,
    origin: stored.subject,
    messageId: headers["Nats-Msg-Id"],
    error:
      kind === "terminated"
        ? { name: "Terminated", message: `terminated by consumer ${consumer}${reason}` }
        : { name: "MaxDeliveries", message: `reached the max_deliver of consumer ${consumer}` },
    message: {
      body: stored.data,
      headers,
      rawHeaders,
      properties: {
        subject: stored.subject,
        stream,
        consumer,
        sequence: seq,
        storedAt: stored.timestamp,
      },
    },
  };
}

/** A stream that was recreated or restored uses its sequence numbers again, but a message cannot be newer than its failure. */
async function findFailed(
  nats: JetStreamConnection,
  stream: string,
  seq: number,
  failedAt: Date,
): Promise<StoredMsg | undefined> {
  const stored = await nats.manage("the message", ({ streams }) =>
    streams.getMessage(stream, { seq }),
  );
  if (!stored) return undefined;
  const newerByMs = stored.time.getTime() - failedAt.getTime();
  if (newerByMs <= 0) return stored;
  if (newerByMs > CLOCK_SKEW_MS) return undefined;
  const { created } = await nats.streamInfo(stream);
  return new Date(created) > failedAt ? undefined : stored;
}

/** An imported message's position in its stream. Release 0.2.0 did not record `storedAt`, which distinguishes a recreated stream. */
export function identifyNatsMessage({ properties, headers }: RawMessage): string | undefined {
  const { stream, sequence, storedAt = headers["Nats-Msg-Id"] } = properties;
  return sequence === undefined ? undefined : JSON.stringify([stream, sequence, storedAt]);
}
