/** The backlogs of `intake-shapes.ts`: the same messages, once for an intake and once for the broker's plain client. */
import { randomUUID } from "node:crypto";
import { promisify } from "node:util";
import { type Broker, kafkaBroker } from "@sagascope/core";
import type { KafkaMessage } from "../../packages/core/src/brokers/kafka/kafka-client.ts";
import { loadTestKafka } from "../../packages/core/src/testing/fixtures/brokers/kafka-installation.ts";
import type { TestKafka } from "../../packages/core/src/testing/fixtures/brokers/test-kafka.ts";
import type { BenchBroker } from "./bench-brokers.ts";
import { inChunks } from "./plain-consumers.ts";
import { removeBrokerTopic } from "./remove-broker-topic.ts";

const BATCH_MAX = 500;
/** The default batch size of Kafka's Java producer. */
const PRODUCER_BATCH_BYTES = 16_384;
const CONSUME_TIMEOUT_MS = 10;

export interface Message {
  readonly subject: string;
  readonly body: string;
}

type Stop = () => Promise<void>;
type Insert = (bodies: readonly string[]) => Promise<unknown>;

/** Each method provides all messages again. */
export interface Backlog {
  forIntake(): Promise<{ readonly broker: Broker; readonly from: string; readonly remove: Stop }>;
  /** Start the plain client, which inserts batches. */
  drainPlain(insert: Insert): Promise<Stop>;
  close(): Promise<void>;
}

/** One topic, which each run reads in a new group. The plain client has default settings, and commits in the background. */
export async function openKafkaBacklog(
  kafka: TestKafka,
  partitions: number,
  messages: readonly Message[],
): Promise<Backlog> {
  const topic = `bench-${randomUUID()}`;
  const client = loadTestKafka();
  await kafka.createTopic(topic, partitions);
  const records = messages.map(({ subject, body }) => ({ key: subject, value: body }));
  await kafka.produce(topic, records, { "batch.size": PRODUCER_BATCH_BYTES });
  return {
    forIntake: async () => ({
      broker: kafkaBroker({ url: kafka.url, group: randomUUID(), client }),
      from: topic,
      remove: async () => undefined,
    }),
    async drainPlain(insert) {
      const consumer = new client.KafkaConsumer(
        { ...kafka.settings, "group.id": randomUUID() },
        { "auto.offset.reset": "earliest" },
      );
      await promisify(consumer.connect.bind(consumer))({ timeout: 30_000, allTopics: false });
      consumer.setDefaultConsumeTimeout(CONSUME_TIMEOUT_MS);
      consumer.subscribe([topic]);
      const take = promisify<number, readonly KafkaMessage[]>(consumer.consume.bind(consumer));
      let isStopped = false;
      const drain = async (): Promise<void> => {
        while (!isStopped) {
          const batch = await take(BATCH_MAX);
          if (batch.length > 0) await insert(batch.map(({ value }) => String(value)));
        }
      };
      const draining = drain();
      return async () => {
        isStopped = true;
        await draining;
        await new Promise<void>((resolve) => consumer.disconnect(resolve));
      };
    },
    close: () => kafka.deleteTopic(topic),
  };
}

/** A queue that is filled for each run. */
export function openQueueBacklog(
  { url, open, openPlain }: BenchBroker,
  messages: readonly Message[],
  prefetch: number | undefined,
): Backlog {
  return {
    async forIntake() {
      const [broker, from] = [open({ url, prefetch }), `bench-${randomUUID()}`];
      await inChunks(messages, ({ body }) => broker.publish(from, body));
      return { broker, from, remove: () => removeBrokerTopic(url, from) };
    },
    async drainPlain(insert) {
      const queue = await openPlain(url, `bench-${randomUUID()}`);
      await queue.fill(messages.map(({ body }) => body));
      let left = messages.length;
      let onDrained = (): void => undefined;
      const drained = new Promise<void>((resolve) => {
        onDrained = resolve;
      });
      await queue.consume(
        batching(async (bodies) => {
          await insert(bodies);
          left -= bodies.length;
          if (left <= 0) setImmediate(onDrained); // after the last acknowledgements
        }),
      );
      return () => drained.then(queue.close);
    },
    close: async () => undefined,
  };
}

/** Collect the messages that arrive during an insert into the next one. */
function batching(insert: Insert): (body: string) => Promise<void> {
  let last: Promise<unknown> = Promise.resolve();
  let next: string[] | undefined;
  return async (body) => {
    if (next === undefined) {
      const bodies: string[] = [];
      next = bodies;
      last = last.then(() => {
        next = undefined;
        return insert(bodies);
      });
    }
    next.push(body);
    await last;
  };
}
