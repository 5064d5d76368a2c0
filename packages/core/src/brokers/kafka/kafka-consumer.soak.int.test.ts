import { setTimeout as sleep } from "node:timers/promises";
import { describe, expect, it } from "vitest";
import { newTopic } from "../../testing/contracts/brokers/contract-bench.ts";
import {
  isKafkaMissing,
  KAFKA_SKIP,
  loadTestKafka,
} from "../../testing/fixtures/brokers/kafka-installation.ts";
import { sharedKafka } from "../../testing/fixtures/brokers/test-kafka.ts";
import type { KafkaError, KafkaPackage, KafkaPartition, KafkaSettings } from "./kafka-client.ts";
import { openConsumer } from "./kafka-consumer.ts";
import { CODES } from "./kafka-errors.ts";
import { consumerSettings } from "./kafka-settings.ts";

const TOPIC = newTopic();
const timeoutMs = 10_000;
const events = {
  onAssigned() {},
  async onRevoked() {},
  onEnd() {},
  onAdmitted() {},
  onReset() {},
  onRecreated() {},
  onOffsetsFailed() {},
  onTrouble() {},
};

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

/** A client that records the calls that can crash the process once `disconnect` has begun. */
function recordLateCalls(calls: string[]): KafkaPackage {
  const client = loadTestKafka();
  function KafkaConsumer(settings: KafkaSettings) {
    const consumer = new client.KafkaConsumer(settings);
    const disconnect = consumer.disconnect.bind(consumer);
    consumer.disconnect = (done) => {
      for (const name of ["assignmentLost", "unassign"])
        Object.assign(consumer, { [name]: () => calls.push(name) });
      return disconnect(done);
    };
    return consumer;
  }
  return { ...client, KafkaConsumer: KafkaConsumer as never };
}

describe.skipIf(isKafkaMissing())(`a Kafka consumer${KAFKA_SKIP}`, () => {
  it("finishes closing even if a rebalance assigns it no partitions while it is closing", async () => {
    const { url, createTopic } = await sharedKafka();
    // Members are ordered by random ids. With one partition, one run in a hundred would need a hundred members to move it.
    await createTopic(TOPIC, 4);
    const held: (() => void)[] = [];
    const client = holdEmptyAssignments((deliver) =>
      held.length > 0 ? deliver() : held.push(deliver),
    );
    const settings = consumerSettings(
      // This assignor moves a partition to a new member, whereas the default one leaves it with its owner.
      { url, timeoutMs, connection: { "group.remote.assignor": "range" } },
      { group: TOPIC, leaseMs: 10_000, protocol: "consumer" },
    );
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
  }, 120_000);

  it.concurrent.for([
    { protocol: "classic", needsRanges: true },
    { protocol: "classic", needsRanges: false },
    { protocol: "consumer", needsRanges: true },
  ] as const)(
    "hands over its partitions if it closes during a rebalance, without calling a client that may be freed: %o",
    { timeout: 120_000 },
    async (assignor, { expect }) => {
      const { url, createTopic } = await sharedKafka();
      const topic = newTopic();
      await createTopic(topic, 4);
      // The lease outlasts the test, so the partitions move only if their owner leaves the group.
      const group = { group: topic, leaseMs: 150_000, ...assignor };
      const connection: Record<string, number> =
        assignor.protocol === "classic" ? { "heartbeat.interval.ms": 200 } : {};
      const settings = consumerSettings({ url, timeoutMs, connection }, group);
      const lateCalls: string[] = [];
      const join = async () => {
        let owned = 0;
        const session = await openConsumer(
          recordLateCalls(lateCalls),
          { topic, settings, timeoutMs },
          {
            ...events,
            onAssigned(given) {
              owned += given.length;
            },
            async onRevoked(given) {
              owned -= given.length;
            },
          },
        );
        const ownsAll = () =>
          expect.poll(() => session.take(1).then(() => owned), { timeout: 50_000 }).toBe(4);
        return { close: session.close, ownsAll };
      };
      const first = await join();
      await first.ownsAll();
      const second = await join();
      await sleep(3_000); // the first is not polled, so its revocation stays queued

      await first.close();

      expect(lateCalls).toEqual([]);
      await second.ownsAll();
      await second.close();
    },
  );
});
