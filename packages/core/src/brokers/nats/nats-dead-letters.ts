import type { JsMsg } from "@nats-io/jetstream";
import { checkUrl } from "../check-broker-options.ts";
import { createdNatsConsumer } from "../created-resource.ts";
import type { DeadLetterAdapter, DeadLetterReader, FailedMessage } from "../dead-letter-queue.ts";
import { BrokerAddressMissingError, BrokerDeniedError } from "../errors.ts";
import { failedMessageOf, identifyNatsMessage, refusalOfAdvisory } from "./nats-advisory.ts";
import type { NatsOptions } from "./nats-broker.ts";
import {
  ensureConsumer,
  type JetStreamConnection,
  jetStreamConnection,
  natsName,
} from "./nats-connection.ts";
import { apiPrefixOf, domainOf } from "./nats-domain.ts";
import { NAME } from "./nats-errors.ts";
import { createExpiryWatch, type ExpiryWatch } from "./nats-expiry.ts";
import { countWithin, SUBSCRIPTION_BYTES } from "./nats-limits.ts";
import { checkNatsPermissions } from "./nats-permissions.ts";
import { natsReplays } from "./nats-replay.ts";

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
    const durable = natsName(consumer);
    /** Outlives a reader, so that a gap is still found if reading fails just after it. */
    let expiry: ExpiryWatch | undefined;
    return {
      kind: NAME,
      name: stream,
      leavesMessages: true,
      importEffect:
        "reads through its own consumer and leaves the failed messages in their streams",
      created: createdNatsConsumer(stream, durable),
      inspect: async () => ({ messages: await countBacklog(nats, stream, durable) }),
      checkPermissions: (destinations) =>
        checkNatsPermissions(nats, { stream, consumer: durable, destinations, timeoutMs }),
      open({ onExpired } = {}) {
        if (onExpired) expiry ??= createExpiryWatch(() => nats.streamInfo(stream), onExpired);
        return openReader(nats, stream, durable, expiry);
      },
      identify: identifyNatsMessage,
      findRefusal: refusalOfAdvisory,
      ...natsReplays(nats),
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
  expiry: ExpiryWatch | undefined,
): Promise<DeadLetterReader> {
  await ensureConsumer(nats, stream, { durable_name: consumer });
  const batch: JsMsg[] = [];
  return {
    async read(signal) {
      if (signal.aborted) return [];
      await nats.manage(`stream '${stream}'`, async (_, client) => {
        const pull = await client.consumers.get(stream, consumer);
        const state = await pull.info(true);
        await expiry?.note(state);
        const { config } = state;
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
