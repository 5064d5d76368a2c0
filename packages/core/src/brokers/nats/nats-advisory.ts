import type { JsMsg, StoredMsg } from "@nats-io/jetstream";
import type { RawMessage } from "../../envelope/messages/raw-message.ts";
import { valueAt } from "../../kernel/json-pointer.ts";
import { type FailedMessage, unrecordedError } from "../dead-letter-queue.ts";
import { BrokerAddressMissingError } from "../errors.ts";
import { bodyJson } from "../message-field.ts";
import { countOf, textHeaders, textOf, timeOf } from "../raw-headers.ts";
import { type JetStreamConnection, rawHeadersOf } from "./nats-connection.ts";
import { isDomainName, serverDomainOf } from "./nats-domain.ts";

const ADVISORY = /^io\.nats\.jetstream\.advisory\.v1\.(max_deliver|terminated)$/;
const ANY_ADVISORY = /^io\.nats\.jetstream\.(advisory|metric)\./;
/** Matches the names that the NATS client accepts for a stream or consumer. */
const NAME = /^[^\s.*>/\\]+$/;
/** The tolerated clock skew. In a cluster, a message and its advisory may be timestamped by different servers. */
const CLOCK_SKEW_MS = 5_000;

/**
 * Fetch the failed message that an advisory points to. A received message that is not an advisory is treated as the
 * dead letter itself.
 */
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

  const failure = {
    consumer,
    attempts: countOf(field("deliveries")),
    failedAt: timeOf(field("timestamp")),
  };
  const domain = await foreignDomain(nats, field("domain"));
  const stored = await findFailed(
    nats,
    { stream, seq, domain },
    failure.failedAt ?? received.time,
  ).catch((error: unknown) => {
    if (!(error instanceof BrokerAddressMissingError)) throw error;
  });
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

/**
 * An advisory's domain, if it is not the source's. Advisories cross leaf nodes, and each domain may have a stream of the
 * same name.
 */
async function foreignDomain(
  nats: JetStreamConnection,
  named: string,
): Promise<string | undefined> {
  const own = await nats.use(
    async ({ domain, connection }) => domain ?? serverDomainOf(connection),
  );
  return own !== undefined && named !== own && isDomainName(named) ? named : undefined;
}

/**
 * Fetch the failed message by its sequence number. A message that is newer than the failure is a different one, because
 * a recreated or restored stream reuses sequence numbers.
 */
async function findFailed(
  nats: JetStreamConnection,
  {
    stream,
    seq,
    domain,
  }: { readonly stream: string; readonly seq: number; readonly domain: string | undefined },
  failedAt: Date,
): Promise<StoredMsg | undefined> {
  const stored = await nats.manage(
    "the message",
    ({ streams }) => streams.getMessage(stream, { seq }),
    domain,
  );
  if (!stored) return undefined;
  const newerByMs = stored.time.getTime() - failedAt.getTime();
  if (newerByMs <= 0) return stored;
  if (newerByMs > CLOCK_SKEW_MS) return undefined;
  const { created } = await nats.streamInfo(stream, domain);
  return new Date(created) > failedAt ? undefined : stored;
}

/**
 * Refuse to replay an advisory that was imported in place of a message. Every release stored a sequence number with a
 * message that it fetched, and none with an advisory.
 */
export function refusalOfAdvisory({ body, properties }: RawMessage): string | undefined {
  if (properties.sequence !== undefined) return undefined;
  const type = textOf(valueAt(bodyJson(body), "/type")) ?? "";
  if (!ANY_ADVISORY.test(type)) return undefined;
  const gone = ADVISORY.test(type) ? "its stream no longer held the failed message, so " : "";
  return `${gone}the dead letter holds only JetStream's advisory: have the producer publish the message again, and resolve the dead letter`;
}

/**
 * Identify an imported message by its position in its stream. `storedAt` distinguishes a recreated stream; release
 * 0.2.0 did not record it, so the message id is the fallback.
 */
export function identifyNatsMessage({ properties, headers }: RawMessage): string | undefined {
  const { stream, sequence, storedAt = headers["Nats-Msg-Id"] } = properties;
  return sequence === undefined ? undefined : JSON.stringify([stream, sequence, storedAt]);
}
