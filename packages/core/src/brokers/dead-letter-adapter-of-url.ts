import { InvalidConfigError } from "../kernel/errors.ts";
import { sqsClientOfUrl } from "./broker-of-url.ts";
import { bullMqDeadLetters } from "./bullmq/bullmq-dead-letters.ts";
import type { DeadLetterAdapter } from "./dead-letter-queue.ts";
import { kafkaDeadLetters } from "./kafka/kafka-dead-letters.ts";
import { isKafkaUrl } from "./kafka/kafka-url.ts";
import { natsDeadLetters } from "./nats/nats-dead-letters.ts";
import { rabbitMqDeadLetters } from "./rabbitmq/rabbitmq-dead-letters.ts";
import { sqsDeadLetters } from "./sqs/sqs-dead-letters.ts";

const SCHEMES = "amqp, amqps, sqs, kafka, kafkas, nats, tls, redis or rediss";

/**
 * The dead-letter adapter for a URL's scheme, with default settings. A Redis URL selects BullMQ.
 *
 * @throws {InvalidConfigError} if the scheme is not supported; the error does not quote the URL, since it may hold a
 *   password
 */
export function deadLetterAdapterOfUrl(url: string, queue: string): DeadLetterAdapter {
  if (isKafkaUrl(url)) return kafkaDeadLetters({ url, topic: queue });
  switch (URL.canParse(url) ? new URL(url).protocol : "") {
    case "amqp:":
    case "amqps:":
      return rabbitMqDeadLetters({ url, queue });
    case "sqs:":
      return sqsDeadLetters({ client: sqsClientOfUrl(url), queue });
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
