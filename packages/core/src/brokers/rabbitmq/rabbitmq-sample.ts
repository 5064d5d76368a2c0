import type { ConsumeMessage } from "amqplib";
import { newId } from "../../kernel/ids.ts";
import { BrokerDeniedError, BrokerUnavailableError, isAddressMissing } from "../errors.ts";
import { frameworkFailure } from "../framework-failure.ts";
import { SAMPLE_BYTES_MAX, SAMPLE_TIMEOUT_MS, type Sample, type Sampling } from "../sample.ts";
import { springFailure } from "./frameworks/spring.ts";
import { rabbitConnection } from "./rabbitmq-connection.ts";
import { deathsOf, wasDelivered } from "./rabbitmq-deaths.ts";
import { NAME } from "./rabbitmq-errors.ts";
import { headersOf } from "./rabbitmq-headers.ts";
import { lookUpQueue } from "./rabbitmq-look-up.ts";

const MESSAGES_MAX = 5_000;

/** Copies messages through one exclusive queue, which the server deletes when the connection ends. */
export interface RabbitSampler {
  /** @returns false if the account may not read the exchange, or it no longer exists */
  bind(exchange: string, routingKeys: readonly string[]): Promise<boolean>;
  /** Undefined if the account may not look the queue up, or it no longer exists. */
  countConsumers(queue: string): Promise<number | undefined>;
  listen(sampling: Sampling): Promise<readonly Sample[]>;
  close(): Promise<void>;
}

/** Connect, and declare the sampler's queue. Throws the common broker errors. */
export async function openRabbitSampler(url: string): Promise<RabbitSampler> {
  const connection = rabbitConnection({ url, timeoutMs: SAMPLE_TIMEOUT_MS });
  const queue = `sagascope.init.${newId()}`;
  // Explicit arguments override a virtual host's default queue type, and a policy that would refuse publishers when it is full.
  const bounds = {
    "x-queue-type": "classic",
    "x-max-length": MESSAGES_MAX,
    "x-max-length-bytes": SAMPLE_BYTES_MAX,
    "x-overflow": "drop-head",
  };
  let isConnected = false;
  try {
    await connection.ask(`queue '${queue}'`, async (channel) => {
      isConnected = true;
      await channel.assertQueue(queue, { exclusive: true, durable: false, arguments: bounds });
      await channel.purgeQueue(queue); // checks the permission to read it
    });
  } catch (error) {
    await connection.close();
    if (!isConnected || !(error instanceof BrokerDeniedError)) throw error;
    const needed = "sampling needs configure, write and read on queues named sagascope.init.*";
    throw new BrokerDeniedError(NAME, needed, { cause: error });
  }
  return {
    countConsumers: (name) =>
      lookUpQueue(connection, name).then(
        ({ consumerCount }) => consumerCount,
        (error: unknown) => (isUnreadable(error) ? undefined : Promise.reject(error)),
      ),
    async bind(exchange, routingKeys) {
      try {
        for (const key of routingKeys)
          await connection.ask(`exchange '${exchange}'`, (channel) =>
            channel.bindQueue(queue, exchange, key),
          );
        return true;
      } catch (error) {
        if (isUnreadable(error)) return false;
        throw error;
      }
    },
    async listen({ stop, onProgress }) {
      const channel = await connection.use(({ openChannel }) => openChannel());
      const samples: Sample[] = [];
      let bytes = 0;
      await new Promise<void>((resolve, reject) => {
        const lose = () => reject(new BrokerUnavailableError(NAME, "the connection was lost"));
        const receive = (message: ConsumeMessage | null) => {
          if (message === null) return lose();
          if (samples.length >= MESSAGES_MAX || bytes >= SAMPLE_BYTES_MAX) return resolve();
          bytes += message.content.byteLength;
          onProgress(samples.push(sampleOf(message)));
        };
        channel.on("error", lose).on("close", lose);
        stop.addEventListener("abort", () => resolve(), { once: true });
        if (stop.aborted) return resolve();
        onProgress(0);
        channel.consume(queue, receive, { noAck: true }).catch(lose);
      });
      return [...samples];
    },
    close: connection.close,
  };
}

function isUnreadable(error: unknown): boolean {
  return error instanceof BrokerDeniedError || isAddressMissing(error);
}

function sampleOf({ content, fields, properties }: ConsumeMessage): Sample {
  const { headers = {}, ...others } = properties;
  const { exchange, routingKey } = fields;
  const message = {
    body: content,
    headers: headersOf(headers, properties.contentType),
    rawHeaders: Object.entries(headers),
    properties: { ...others, exchange, routingKey },
  };
  // The newest death comes first. A message that has expired in a delay queue since is on its way again.
  const [death] = deathsOf(message);
  const hasFailed =
    (death !== undefined && wasDelivered(death)) ||
    (frameworkFailure(message, "") ?? springFailure(message)) !== undefined;
  // Fractions keep the order of messages that arrive together.
  const timeMs = performance.timeOrigin + performance.now();
  return { address: exchange, timeMs, message, ...(hasFailed && { failure: {} }) };
}
