import { setTimeout as sleep } from "node:timers/promises";
import { describe, expect, it, onTestFinished } from "vitest";
import {
  isKafkaMissing,
  loadTestKafka,
  startMockKafka,
} from "../../testing/fixtures/mock-kafka.ts";
import { skipReason } from "../../testing/fixtures/skip-reason.ts";
import { kafkaBroker } from "./kafka-broker.ts";
import type { KafkaError, KafkaPackage, KafkaPartition, KafkaSettings } from "./kafka-client.ts";
import { openConsumer } from "./kafka-consumer.ts";
import { CODES } from "./kafka-errors.ts";
import { consumerSettings } from "./kafka-settings.ts";

const isMissing = isKafkaMissing();
const TOPIC = "orders";
const timeoutMs = 10_000;

/**
 * A client whose consumers delay any assignment that leaves them without partitions: it goes to `hold`, which decides
 * when to deliver it to the rebalance callback.
 */
function holdEmptyAssignments(hold: (deliver: () => void) => void): KafkaPackage {
  const client = loadTestKafka();
  function KafkaConsumer(settings: KafkaSettings, topicSettings?: KafkaSettings) {
    const rebalance = settings.rebalance_cb as (...event: unknown[]) => void;
    let owned = 0;
    const rebalance_cb = (error: KafkaError | undefined, partitions: KafkaPartition[]) => {
      const isAssignment = error?.code === CODES.assign;
      owned += isAssignment ? partitions.length : -partitions.length;
      if (isAssignment && owned === 0) hold(() => rebalance(error, partitions));
      else rebalance(error, partitions);
    };
    return new client.KafkaConsumer({ ...settings, rebalance_cb }, topicSettings);
  }
  return { ...client, KafkaConsumer: KafkaConsumer as never };
}

describe.skipIf(isMissing)(
  `a Kafka consumer${skipReason(isMissing, "the Kafka stand-in: npm run kafka")}`,
  () => {
    it("finishes closing even if a rebalance assigns it no partitions while it is closing", async () => {
      const server = await startMockKafka();
      onTestFinished(() => server.kill());
      const url = `kafka://127.0.0.1:${server.port}`;
      const broker = kafkaBroker({ url, client: loadTestKafka() });
      await broker.createTopics([TOPIC]);
      await broker.close();
      const held: (() => void)[] = [];
      const client = holdEmptyAssignments((deliver) =>
        held.length > 0 ? deliver() : held.push(deliver),
      );
      const settings = consumerSettings(
        { url, timeoutMs, connection: {} },
        { group: "group", leaseMs: 10_000, protocol: "consumer" },
      );
      const events = { onAssigned() {}, async onRevoked() {}, onEnd() {}, onTrouble() {} };
      const sessions = [];
      // Add consumers until one of them has lost its last partition.
      while (held.length === 0) {
        sessions.push(await openConsumer(client, { topic: TOPIC, settings, timeoutMs }, events));
        for (let polls = 0; polls < 20 && held.length === 0; polls += 1) {
          await Promise.all([...sessions.map((session) => session.take(1)), sleep(20)]);
        }
      }

      const closed = Promise.all(sessions.map((session) => session.close()));
      await sleep(500); // wait for the closes to start, which happens on another thread
      held[0]?.();

      await expect(closed).resolves.toHaveLength(sessions.length);
    }, 40_000);
  },
);
