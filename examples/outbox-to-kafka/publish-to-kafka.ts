import type { Message } from "sagascope/outbox";

/** The part of a Kafka producer that is used here. Both `@confluentinc/kafka-javascript` and `kafkajs` provide it. */
export interface KafkaProducer {
  send(batch: {
    readonly topic: string;
    readonly messages: readonly {
      readonly key: string | null;
      readonly value: Buffer;
      readonly headers: Record<string, string>;
    }[];
  }): Promise<unknown>;
}

/**
 * Create a relay's `publish` function. It preserves the topic, the payload's bytes and the key, so that each key stays
 * ordered within one partition. It resolves once Kafka has accepted the message; if it throws, the relay retries.
 */
export function publishToKafka(producer: KafkaProducer) {
  return async ({ id, topic, key, payload, headers }: Message): Promise<void> => {
    const message = {
      key: key ?? null,
      value: Buffer.from(payload),
      headers: { ...headers, message_id: id },
    };
    await producer.send({ topic, messages: [message] });
  };
}
