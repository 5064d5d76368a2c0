import { InvalidConfigError } from "../kernel/errors.ts";
import { sqsClientOfUrl } from "./broker-of-url.ts";
import { bullMqDeadLetters } from "./bullmq/bullmq-dead-letters.ts";
import type { DeadLetterAdapter } from "./dead-letter-queue.ts";
import { kafkaDeadLetters } from "./kafka/kafka-dead-letters.ts";
import { natsDeadLetters } from "./nats/nats-dead-letters.ts";
import { rabbitMqDeadLetters } from "./rabbitmq/rabbitmq-dead-letters.ts";
import { sqsDeadLetters } from "./sqs/sqs-dead-letters.ts";

const SCHEMES = "amqp, amqps, sqs, kafka, kafkas, nats, tls, redis or rediss";

/**
 * The adapter for a URL's scheme, with its defaults. Redis means BullMQ.
 *
 * @throws {InvalidConfigError} if there is none; the URL is not quoted, since it may hold a password
 */
export function deadLetterAdapterOfUrl(url: string, queue: string): DeadLetterAdapter {
  switch (URL.canParse(url) ? new URL(url).protocol : "") {
    case "amqp:":
    case "amqps:":
      return rabbitMqDeadLetters({ url, queue });
    case "sqs:":
      return sqsDeadLetters({ client: sqsClientOfUrl(url), queue });
    case "kafka:":
    case "kafkas:":
      return kafkaDeadLetters({ url, topic: queue });
    case "nats:":
    case "tls:":
      return natsDeadLetters({ url, stream: queue });
    case "redis:":
    case "rediss:":
      return bullMqDeadLetters({ url, queue });
    default:
      throw new InvalidConfigError("url", `must be a URL that begins with ${SCHEMES}`);
  }
}
