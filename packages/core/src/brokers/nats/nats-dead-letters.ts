import type { JsMsg } from "@nats-io/jetstream";
import type { RawMessage } from "../../envelope/messages/raw-message.ts";
import { checkUrl } from "../check-broker-options.ts";
import type {
  DeadLetterAdapter,
  DeadLetterReader,
  FailedMessage,
  Redelivery,
} from "../dead-letter-queue.ts";
import { BrokerAddressMissingError, BrokerDeniedError, BrokerRefusedError } from "../errors.ts";
import { textOf, withMarker } from "../raw-headers.ts";
import { failedMessageOf, identifyNatsMessage } from "./nats-advisory.ts";
import type { NatsOptions } from "./nats-broker.ts";
import {
  ensureConsumer,
  type JetStreamConnection,
  jetStreamConnection,
  natsName,
} from "./nats-connection.ts";
import { type ActivityCheck, createActivityCheck } from "./nats-consumer-activity.ts";
import { apiPrefixOf, domainOf } from "./nats-domain.ts";
import { NAME } from "./nats-errors.ts";
import { countWithin, SUBSCRIPTION_BYTES } from "./nats-limits.ts";
import { checkNatsPermissions } from "./nats-permissions.ts";
import { findStreamOf } from "./nats-subjects.ts";

/** A stream that captures JetStream's `MAX_DELIVERIES` and `MSG_TERMINATED` advisories. */
export interface NatsDeadLetterOptions
  extends Pick<NatsOptions, "url" | "domain" | "connection" | "timeoutMs"> {
  /** The name of the stream that captures the advisories. */
  readonly stream: string;
}

const BATCH_MAX = 50;
/** How long a fetch waits for messages; the shortest wait that the client allows. */
const WAIT_MS = 1_000;
/**
 * Headers that are removed from a replay, because they would make the server drop or reject it, or purge the stream.
 */
const PUBLISH_DIRECTIVES = /^Nats-(Msg-Id$|Expected-|Rollup$)/i;

/**
 * A dead-letter adapter for NATS. It reads advisories through its own durable consumer, and fetches each failed message
 * by its sequence number. A replay publishes to the message's subject again.
 *
 * @throws {InvalidConfigError} if the URL is not a NATS URL, or the domain is invalid
 */
export function natsDeadLetters(options: NatsDeadLetterOptions): DeadLetterAdapter {
  const { stream, timeoutMs = 5_000 } = options;
  checkUrl("NATS", options.url, ["nats", "tls"]);
  domainOf(options);
  return (consumer) => {
    const nats = jetStreamConnection({ ...options, timeoutMs });
    const isActive = createActivityCheck(nats);
    const durable = natsName(consumer);
    return {
      kind: NAME,
      name: stream,
      leavesMessages: true,
      importEffect:
        "reads through its own consumer and leaves the failed messages in their streams",
      inspect: async () => ({ messages: await countBacklog(nats, stream, durable) }),
      checkPermissions: (destinations) =>
        checkNatsPermissions(nats, { stream, consumer: durable, destinations, timeoutMs }),
      open: () => openReader(nats, stream, durable),
      identify: identifyNatsMessage,
      planReplay: (message, subject, marker) =>
        planReplay(nats, isActive, message, subject, marker),
      close: nats.close,
    };
  };
}

/**
 * Count the advisories that the consumer has not acknowledged. Before the first import creates the consumer, all
 * advisories count.
 */
async function countBacklog(
  nats: JetStreamConnection,
  stream: string,
  consumer: string,
): Promise<number> {
  const { state } = await nats.streamInfo(stream);
  try {
    const info = await nats.manage("the consumer", ({ consumers }) =>
      consumers.info(stream, consumer),
    );
    return info.num_pending + info.num_ack_pending;
  } catch (error) {
    if (error instanceof BrokerAddressMissingError) return state.messages;
    throw error;
  }
}

async function openReader(
  nats: JetStreamConnection,
  stream: string,
  consumer: string,
): Promise<DeadLetterReader> {
  await ensureConsumer(nats, stream, { durable_name: consumer });
  const batch: JsMsg[] = [];
  return {
    async read(signal) {
      if (signal.aborted) return [];
      await nats.manage(`stream '${stream}'`, async (_, client) => {
        const pull = await client.consumers.get(stream, consumer);
        const { config } = await pull.info(true);
        const max_messages = Math.min(BATCH_MAX, config.max_batch || BATCH_MAX);
        const messages = await pull.fetch({ max_messages, expires: WAIT_MS });
        try {
          for await (const message of messages) batch.push(message);
        } catch (error) {
          await throwIfPullIsDenied(nats, stream, consumer);
          throw error;
        }
      });
      const step = await nats.use(async (parts) => countWithin(parts, SUBSCRIPTION_BYTES));
      const failed: FailedMessage[] = [];
      for (let at = 0; at < batch.length; at += step) {
        const some = batch.slice(at, at + step);
        failed.push(...(await Promise.all(some.map((one) => failedMessageOf(nats, one)))));
      }
      return failed;
    },
    ack: () =>
      nats.use(async () => void (await Promise.all(batch.splice(0).map((m) => m.ackAck())))),
    async close() {
      for (const message of batch.splice(0)) message.nak();
    },
  };
}

/**
 * The client reports a denied fetch as missed heartbeats. A request shows the denial, and an incomplete one cannot
 * receive a message.
 */
async function throwIfPullIsDenied(
  nats: JetStreamConnection,
  stream: string,
  consumer: string,
): Promise<void> {
  await nats
    .use(({ connection, domain }) => {
      const subject = `${apiPrefixOf(domain)}.CONSUMER.MSG.NEXT.${stream}.${consumer}`;
      return connection.request(subject, "{", { timeout: WAIT_MS });
    })
    .catch((error: unknown) => {
      if (error instanceof BrokerDeniedError) throw error;
    });
}

async function planReplay(
  nats: JetStreamConnection,
  isActive: ActivityCheck,
  stored: RawMessage,
  subject: string,
  marker: string,
): Promise<Redelivery> {
  const { stream, receivers } = await findStreamOf(nats, subject);
  const failed = textOf(stored.properties.consumer);
  const own = receivers.filter(({ name }) => failed === undefined || name === failed);
  const isRead = (await Promise.all(own.map(isActive))).includes(true);
  const others = receivers.filter(({ name }) => name !== failed).map(({ name }) => `'${name}'`);
  const also = others.length === 0 ? "" : `, including ${others.join(", ")}`;
  const messageOf = (mark?: string) => ({
    ...withMarker(stored, mark, PUBLISH_DIRECTIVES),
    properties: { subject },
  });
  const limit = await sizeLimitOf(nats, stream);
  const hasRoom = sizeOf(messageOf(marker)) <= limit;
  const message = messageOf(hasRoom ? marker : undefined);
  if (sizeOf(message) > limit)
    throw new BrokerRefusedError(
      NAME,
      `the message has ${sizeOf(message)} bytes with its headers, and stream '${stream}' accepts ${limit}`,
    );
  return {
    destination: `subject '${subject}' of stream '${stream}'`,
    // Other consumers do not count while the one that failed is stopped: a canary would pass without being tried.
    consumers: isRead ? receivers.length : 0,
    warnings: [
      `NATS cannot address one consumer: every subscriber of the subject gets it again${also}`,
      ...(hasRoom
        ? []
        : [
            "the message is too close to the size limit for a marker, so another failure becomes a separate dead letter",
          ]),
      ...(failed !== undefined && own.length === 0
        ? [`consumer '${failed}' no longer reads this subject`]
        : []),
      ...own
        .filter((info) => !info.push_bound && !info.num_waiting)
        .map(
          ({ name }) =>
            `consumer '${name}' is not fetching at the moment: it is either busy or stopped`,
        ),
    ],
    message,
    send: () =>
      nats.publish(subject, message.body, message.rawHeaders).catch((error: unknown) => {
        // The server denies each publish separately, before storing it.
        throw error instanceof BrokerDeniedError
          ? Object.assign(error, { outcomeUnknown: false })
          : error;
      }),
  };
}

/** The lower of the server's and the stream's limit on a message, as far as the account may read them. */
async function sizeLimitOf(nats: JetStreamConnection, stream: string): Promise<number> {
  const server = await nats.use(async ({ connection }) => connection.info?.max_payload);
  const info = await nats.streamInfo(stream).catch((error: unknown) => {
    if (!(error instanceof BrokerDeniedError)) throw error;
  });
  return Math.min(
    ...[server, info?.config.max_msg_size].map((max = 0) => (max > 0 ? max : Infinity)),
  );
}

/** The size that those limits apply to, which includes the headers as the client writes them. */
function sizeOf({ body, rawHeaders }: RawMessage): number {
  const lines = rawHeaders.map(([name, value]) => `${name}: ${String(value).trim()}\r\n`);
  const head = lines.length === 0 ? "" : `NATS/1.0\r\n${lines.join("")}\r\n`;
  return Buffer.byteLength(head) + body.byteLength;
}
