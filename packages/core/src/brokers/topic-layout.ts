import type { BrokerAddress } from "./broker-address.ts";

/** The names that a broker uses for a topic, for clients that connect to it directly. */
export type TopicLayout = {
  readonly protocol: "kafka" | "amqp" | "nats" | "redis" | "sqs";
  /** The Kafka topic, queue, NATS subject or Redis key; one per shard, in shard order. */
  readonly addresses: readonly string[];
  /** The consumer group on Kafka and Redis. */
  readonly group?: string;
  /** The RabbitMQ virtual host. */
  readonly vhost?: string;
  /** The JetStream stream. */
  readonly stream?: string;
  /** The durable JetStream consumer of each address. */
  readonly consumers?: readonly string[];
  /** The field of a Redis stream entry that holds the event. */
  readonly field?: string;
  /** The number of the Redis database. */
  readonly database?: number;
  /** The `keyPrefix` of an `ioredis` client, with which the addresses begin. */
  readonly clientPrefix?: string;
  /** The JetStream domain. */
  readonly domain?: string;
  /** The AWS account that owns an SQS queue, if its address names one. */
  readonly account?: string;
  /** The AWS region of an SQS queue, unless it comes from the environment. */
  readonly region?: string;
  /** The `MessageGroupId` on SQS. A subject that SQS does not allow as one is always hashed. */
  readonly messageGroup?: "subject" | "sha256(subject)";
};

/** The layout of an existing NATS address. A stream without a filter has every subject. */
export function natsLayoutOf({ stream, subject = ">" }: BrokerAddress): TopicLayout {
  return { protocol: "nats", addresses: [subject], ...(stream && { stream }) };
}

/** One name per shard. */
export function perShard(shards: number, nameOf: (shard: number) => string): string[] {
  return Array.from({ length: shards }, (_, shard) => nameOf(shard));
}
