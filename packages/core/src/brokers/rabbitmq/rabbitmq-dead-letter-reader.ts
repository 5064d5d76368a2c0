import { createHash } from "node:crypto";
import type { Channel, ConsumeMessage } from "amqplib";
import type { RawMessage } from "../../envelope/messages/raw-message.ts";
import { sleep } from "../../kernel/wait.ts";
import { withinTime } from "../../kernel/within-time.ts";
import {
  type DeadLetterReader,
  type FailedMessage,
  type Failure,
  MARKER_HEADER,
} from "../dead-letter-queue.ts";
import { BrokerUnavailableError } from "../errors.ts";
import { textHeaders } from "../raw-headers.ts";
import { exactHeaders } from "./exact-headers.ts";
import { NAME } from "./rabbitmq-errors.ts";

/** Maximum unacknowledged messages, which bounds memory. */
const PREFETCH = 50;
const IDLE_MS = 1_000;

/** Matches the headers that a quorum queue adds to each delivery. */
const DELIVERY_HEADER = /^x-(delivery|acquired)-count$/;

interface ReaderSettings {
  readonly queue: string;
  readonly isCopy: boolean;
  readonly timeoutMs: number;
  failureOf(message: RawMessage): Promise<Failure>;
}

/**
 * Consume a dead-letter queue. Nothing is ever requeued on purpose, not even at shutdown: a quorum queue counts each requeue and
 * deletes the message at its delivery limit.
 */
export async function openRabbitReader(
  channel: Channel,
  settings: ReaderSettings,
): Promise<DeadLetterReader> {
  const { queue, timeoutMs } = settings;
  const received: ConsumeMessage[] = [];
  let last: ConsumeMessage | undefined;
  let wake = new AbortController();
  let isOpen = true;
  let isCancelled = false;
  const onLost = () => {
    isOpen = false;
    wake.abort();
  };
  channel.on("error", () => undefined);
  channel.on("close", onLost);
  const { consumerTag } = await withinTime({ timeoutMs }, async () => {
    await channel.prefetch(PREFETCH);
    return channel.consume(queue, (delivery) => {
      if (delivery === null) return onLost(); // the queue was deleted
      received.push(delivery);
      wake.abort();
    });
  });

  return {
    async read(signal) {
      if (received.length === 0 && isOpen && !signal.aborted) {
        wake = new AbortController();
        const onAbort = () => wake.abort();
        signal.addEventListener("abort", onAbort);
        await sleep(IDLE_MS, { signal: wake.signal });
        signal.removeEventListener("abort", onAbort);
      }
      if (!isOpen) throw new BrokerUnavailableError(NAME, `the consumer of '${queue}' was closed`);
      if (signal.aborted && !isCancelled) {
        isCancelled = true;
        await withinTime({ timeoutMs }, () => channel.cancel(consumerTag));
      }
      last = received.at(-1);
      return Promise.all(received.splice(0).map((delivery) => failedMessageOf(delivery, settings)));
    },
    async ack() {
      if (last !== undefined) channel.ack(last, true);
      last = undefined;
    },
    close: () => withinTime({ timeoutMs }, async () => channel.close()).catch(() => undefined),
  };
}

async function failedMessageOf(
  delivery: ConsumeMessage,
  settings: ReaderSettings,
): Promise<FailedMessage> {
  const { exchange, routingKey } = delivery.fields;
  const { headers: _headers, ...properties } = delivery.properties;
  const rawHeaders = exactHeaders(delivery).filter(([name]) => !DELIVERY_HEADER.test(name));
  const message: RawMessage = {
    body: delivery.content,
    headers: textHeaders(rawHeaders),
    rawHeaders,
    properties: { ...properties, exchange, routingKey },
  };
  const failure = await settings.failureOf(message);
  // Deduplicate only messages that have an id. Without one, two equal messages cannot be distinguished from a
  // redelivery, so both are kept.
  const hasId = (failure.messageId ?? message.headers[MARKER_HEADER]) !== undefined;
  return {
    ...failure,
    message,
    id: hasId ? digestOf({ ...message, properties }) : undefined,
    isFirstDelivery: !delivery.fields.redelivered,
    twin: { content: digestOf(message), isCopy: settings.isCopy },
  };
}

function digestOf({ body, rawHeaders, properties }: RawMessage): string {
  const sorted = [...rawHeaders].sort(([one], [other]) => (one < other ? -1 : 1));
  const described = JSON.stringify([sorted, properties], (_, value: unknown) =>
    typeof value === "bigint" ? String(value) : value,
  );
  return createHash("sha256").update(described).update(body).digest("hex");
}
