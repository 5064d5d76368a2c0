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
};

/** One name per shard. */
export function perShard(shards: number, nameOf: (shard: number) => string): string[] {
  return Array.from({ length: shards }, (_, shard) => nameOf(shard));
}
