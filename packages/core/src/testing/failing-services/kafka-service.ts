import type { FailingService } from "../../brokers/dead-letter-queue.contract.ts";
import type { KafkaConsumer, KafkaMessage } from "../../brokers/kafka/kafka-client.ts";
import { kafkaDeadLetters } from "../../brokers/kafka/kafka-dead-letters.ts";
import { ask, call, openProducer } from "../../brokers/kafka/kafka-producer.ts";
import { eventually } from "../eventually.ts";
import { loadTestKafka, startMockKafka } from "../mock-kafka.ts";
import { ALL_BODIES } from "./bodies.ts";

const TIMEOUT_MS = 20_000;

/** The Kafka stand-in with one topic, a producer, and a consumer of that topic. Producing to another topic creates it. */
export async function startKafka(topic: string) {
  const server = await startMockKafka();
  const client = loadTestKafka();
  const settings = { "bootstrap.servers": `127.0.0.1:${server.port}`, log_level: 0 };
  const producer = await openProducer(client, {
    ...{ settings: { ...settings, dr_cb: true }, adminSettings: settings, timeoutMs: TIMEOUT_MS },
  });
  const consumer = new client.KafkaConsumer({
    ...{ ...settings, "group.id": "service", "enable.auto.commit": false },
    ...{ "allow.auto.create.topics": true, "fetch.wait.max.ms": 50 },
  }) as KafkaConsumer & { assign(partitions: readonly object[]): void };
  await call((done) => consumer.connect({ timeout: TIMEOUT_MS, allTopics: false }, done));
  await ask((answer) => consumer.getMetadata({ topic, timeout: TIMEOUT_MS }, answer));
  consumer.setDefaultConsumeTimeout(0);
  consumer.assign([0, 1, 2, 3].map((partition) => ({ topic, partition, offset: 0 })));
  return {
    options: {
      ...{ url: `kafka://127.0.0.1:${server.port}`, client, timeoutMs: TIMEOUT_MS },
      groupProtocol: "consumer" as const,
    },
    produce: producer.produce,
    next: (): Promise<KafkaMessage> =>
      eventually(
        "a record",
        async () =>
          (await ask<readonly KafkaMessage[]>((answer) => consumer.consume(1, answer)))[0],
      ),
    async close(): Promise<void> {
      await new Promise<void>((resolve) => void consumer.disconnect(() => resolve()));
      await producer.close();
      await server.kill();
    },
  };
}

/** A listener that writes failed records to `<topic>-dlt` with the headers of Spring Kafka. */
export async function startKafkaService(): Promise<FailingService> {
  const { options, produce, next, close } = await startKafka("orders");
  const key = Buffer.from([0xff, 0x00, 0x01]);
  return {
    ...{ origin: "orders", bodies: ALL_BODIES, close },
    adapter: kafkaDeadLetters({ ...options, topic: "orders-dlt" }),
    missing: kafkaDeadLetters({ ...options, topic: "none" }),
    publish: (value) =>
      produce("orders", {
        ...{ partition: 2, key, value },
        headers: [{ tenant: "acme" }, { signature: key }],
      }),
    async consume(outcome) {
      const { value, partition, headers = [], key: received } = await next();
      const spring: Record<string, Buffer | string>[] = [
        { "kafka_dlt-original-topic": "orders" },
        { "kafka_dlt-original-partition": Buffer.from([0, 0, 0, partition]) },
        { "kafka_dlt-exception-fqcn": "java.lang.IllegalStateException" },
        { "kafka_dlt-exception-message": "no price" },
      ];
      if (outcome === "fail")
        await produce("orders-dlt", { key, value, headers: [...headers, ...spring] });
      const { tenant, signature, ...others } = Object.assign({}, ...headers);
      const isWhole = partition === 2 && key.equals(received as Buffer) && key.equals(signature);
      const isClean = !("kafka_dlt-original-topic" in others);
      return { body: value ?? Buffer.alloc(0), tenant: isWhole && isClean && String(tenant) };
    },
  };
}
