import { InvalidConfigError } from "../kernel/errors.ts";
import type { Broker } from "./broker.ts";
import type { BrokerOptions } from "./broker-options.ts";
import { kafkaBroker } from "./kafka/kafka-broker.ts";
import { isKafkaUrl } from "./kafka/kafka-url.ts";
import { memoryBroker } from "./memory/memory-broker.ts";
import { natsBroker } from "./nats/nats-broker.ts";
import { rabbitMqBroker } from "./rabbitmq/rabbitmq-broker.ts";
import { redisStreamsBroker } from "./redis-streams/redis-streams-broker.ts";
import { type SqsOptions, sqsBroker } from "./sqs/sqs-broker.ts";

const KINDS = "redis, rediss, nats, tls, amqp, amqps, kafka, kafkas, sqs or memory";

/**
 * Create a broker from a URL, with default settings. For SQS, the host is the region (`sqs://eu-central-1`), and
 * `?endpoint=http://…` selects another SQS-compatible server.
 *
 * @throws {InvalidConfigError} if the URL names no supported broker; the error does not quote the URL, since it may
 *   hold a password
 */
export function brokerOfUrl(url: string, options: BrokerOptions = {}): Broker {
  if (isKafkaUrl(url)) return kafkaBroker({ ...options, url });
  if (!URL.canParse(url)) throw new InvalidConfigError("broker", "must be a URL");
  const { protocol } = new URL(url);
  switch (protocol) {
    case "redis:":
    case "rediss:":
      return redisStreamsBroker({ ...options, url });
    case "nats:":
    case "tls:":
      return natsBroker({ ...options, url });
    case "amqp:":
    case "amqps:":
      return rabbitMqBroker({ ...options, url });
    case "sqs:":
      return sqsBroker({ ...options, client: sqsClientOfUrl(url) });
    case "memory:":
      return memoryBroker(undefined, options);
    default:
      throw new InvalidConfigError("broker", `must begin with ${KINDS}, got '${protocol}'`);
  }
}

/** The SDK's settings for `sqs://<region>`. */
export function sqsClientOfUrl(url: string): SqsOptions["client"] {
  const { hostname, searchParams } = new URL(url);
  return { region: hostname, ...endpointOptions(searchParams.get("endpoint")) };
}

/**
 * Send every request to a custom endpoint instead of the queue's URL, because a custom SQS server may not know its
 * external address.
 */
function endpointOptions(endpoint: string | null) {
  return endpoint === null ? {} : { endpoint, useQueueUrlAsEndpoint: false };
}
