import type { ConsumeMessage } from "amqplib";
import { newId } from "../../kernel/ids.ts";
import { BrokerDeniedError, BrokerUnavailableError, isAddressMissing } from "../errors.ts";
import { SAMPLE_BYTES_MAX, SAMPLE_TIMEOUT_MS, type Sample, type Sampling } from "../sample.ts";
import { rabbitConnection } from "./rabbitmq-connection.ts";
import { NAME } from "./rabbitmq-errors.ts";
import { headersOf } from "./rabbitmq-headers.ts";

const MESSAGES_MAX = 5_000;

/** Copies messages through one exclusive queue, which the server deletes when the connection ends. */
export interface RabbitSampler {
  /** @returns false if the account may not read the exchange, or it no longer exists */
  bind(exchange: string, routingKeys: readonly string[]): Promise<boolean>;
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
  try {
    await connection.ask(`queue '${queue}'`, (channel) =>
      channel.assertQueue(queue, { exclusive: true, durable: false, arguments: bounds }),
    );
  } catch (error) {
    await connection.close();
    throw error;
  }
  return {
    async bind(exchange, routingKeys) {
      try {
        for (const key of routingKeys)
          await connection.ask(`exchange '${exchange}'`, (channel) =>
            channel.bindQueue(queue, exchange, key),
          );
        return true;
      } catch (error) {
        if (error instanceof BrokerDeniedError || isAddressMissing(error)) return false;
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

function sampleOf({ content, fields, properties }: ConsumeMessage): Sample {
  const { headers = {}, ...others } = properties;
  const { exchange, routingKey } = fields;
  return {
    address: exchange,
    timeMs: Date.now(),
    message: {
      body: content,
      headers: headersOf(headers, properties.contentType),
      rawHeaders: Object.entries(headers),
      properties: { ...others, exchange, routingKey },
    },
  };
}
