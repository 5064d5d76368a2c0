import { connect } from "amqplib";
import { afterAll, afterEach, beforeEach, describe, expect, it } from "vitest";
import { newId } from "../../kernel/ids.ts";
import { envelopeOf, newTopic, numberOf } from "../../testing/contracts/brokers/contract-bench.ts";
import { recordFirstDelivery } from "../../testing/contracts/brokers/run-through.contract.ts";
import { eventually } from "../../testing/fixtures/eventually.ts";
import { isServerMissing, TEST_RABBITMQ_URL } from "../../testing/fixtures/network/test-servers.ts";
import { skipReason } from "../../testing/fixtures/skip-reason.ts";
import { sized } from "../../testing/fixtures/soak.ts";
import type { Broker } from "../broker.ts";
import { rabbitMqBroker } from "./rabbitmq-broker.ts";

const SHARDS = 2;
const SUBJECTS = 4;
const EACH = 5;
/** How often the test is repeated. The handover is a race, so one round proves little. */
const ROUNDS = sized(2, 5);

const isMissing = await isServerMissing(TEST_RABBITMQ_URL);

describe.skipIf(isMissing)(
  `RabbitMQ consumer handover${skipReason(isMissing, "a RabbitMQ server")}`,
  () => {
    const settings = {
      url: TEST_RABBITMQ_URL,
      prefix: `sagascope-test-${newId().slice(-12)}`,
      shards: SHARDS,
    };
    const topics: string[] = [];
    let brokers: Broker[] = [];
    let topic: string;
    const open = (prefetch?: number): Broker => {
      const broker = rabbitMqBroker({ ...settings, prefetch });
      brokers.push(broker);
      return broker;
    };

    beforeEach(() => {
      topic = newTopic();
      topics.push(topic);
    });
    afterEach(async () => {
      await Promise.all(brokers.splice(0).map((broker) => broker.close({ drainMs: 0 })));
      brokers = [];
    });
    afterAll(async () => {
      const client = await connect(TEST_RABBITMQ_URL);
      const channel = await client.createChannel();
      for (const name of topics) {
        for (let shard = 0; shard < SHARDS; shard += 1) {
          await channel.deleteQueue(`${settings.prefix}.${name}.${shard}`);
        }
      }
      await client.close();
    });

    const subjects = Array.from({ length: SUBJECTS }, (_, s) => `order-${s}`);
    const publishAll = async (broker: Broker, from: number): Promise<void> => {
      for (let n = from; n < from + EACH; n += 1) {
        for (const subject of subjects) await broker.publish(topic, envelopeOf(subject, n));
      }
    };
    const consumeAll = async (broker: Broker, seen: Map<string, number[]>): Promise<void> => {
      for await (const delivery of broker.subscribe(topic)) {
        recordFirstDelivery(seen, delivery.envelope.subject ?? "", numberOf(delivery));
        await delivery.ack().catch(() => undefined);
      }
    };
    const untilSeen = (seen: Map<string, number[]>, count: number) =>
      eventually("everything to arrive", async () =>
        subjects.every((subject) => seen.get(subject)?.length === count),
      );
    const inOrder = (count: number) =>
      subjects.map((subject) => [subject, Array.from({ length: count }, (_, n) => n)]);
    const sorted = (seen: Map<string, number[]>) =>
      [...seen].sort(([one], [other]) => one.localeCompare(other));

    it("keeps each subject's order when a consumer stops with in-flight messages that it then acks or releases [ORD-03]", async () => {
      for (let round = 0; round < ROUNDS; round += 1) {
        topic = newTopic();
        topics.push(topic);
        const [leaving, staying] = [open(), open()];
        await leaving.createTopics([topic]);
        await publishAll(leaving, 0);
        const subscription = leaving.subscribe(topic);
        const held = await subscription.take(SHARDS);
        expect(held.length).toBeGreaterThan(0);
        const seen = new Map<string, number[]>();
        void consumeAll(staying, seen);

        await subscription.close(); // the successor is already subscribed and waiting
        const [settled, ...unsettled] = held;
        if (settled !== undefined && round % 2 === 0) {
          recordFirstDelivery(seen, settled.envelope.subject ?? "", numberOf(settled));
          await settled.ack();
        }
        await publishAll(staying, EACH);
        expect(unsettled.length).toBeLessThan(SHARDS);
        await leaving.close({ drainMs: 0 }); // releases the remaining unsettled messages

        await untilSeen(seen, 2 * EACH);
        expect(sorted(seen)).toEqual(inOrder(2 * EACH));
      }
    });

    it("keeps each subject's order through repeated takeovers of prefetched messages [ORD-03]", async () => {
      const seen = new Map<string, number[]>();
      let active = open(8);
      await active.createTopics([topic]);
      for (const from of [0, EACH, 2 * EACH]) await publishAll(active, from);
      let subscription = active.subscribe(topic);

      for (let round = 0; round < 6; round += 1) {
        const { held } = active;
        await eventually("prefetched messages", async () => held(topic) > SUBJECTS);
        const [acked, retried] = await subscription.take(SUBJECTS);
        const successor = open(8);
        const waiting = successor.subscribe(topic);
        await retried?.nack();
        await subscription.close();
        if (acked === undefined) throw new Error("no delivery");
        recordFirstDelivery(seen, acked.envelope.subject ?? "", numberOf(acked));
        await acked.ack();
        await active.close({ drainMs: 0 });
        [active, subscription] = [successor, waiting];
      }
      await subscription.close();
      void consumeAll(open(8), seen);

      await untilSeen(seen, 3 * EACH);
      expect(sorted(seen)).toEqual(inOrder(3 * EACH));
    });

    it("immediately transfers a stopping consumer's idle shards to another consumer", async () => {
      const [leaving, staying] = [open(), open()];
      await leaving.createTopics([topic]);
      await leaving.publish(topic, envelopeOf("order-0", 0));
      const subscription = leaving.subscribe(topic);
      const [held] = await subscription.take(1);
      const seen = new Map<string, number[]>();
      void consumeAll(staying, seen);

      await subscription.close();
      await publishAll(staying, 1);

      // The unsettled message blocks one of the two shards.
      await eventually("the others to arrive", async () => [...seen.values()].length > 0);
      expect(seen.has("order-0")).toBe(false);
      await held?.ack();
      await eventually("the rest", async () => seen.get("order-0")?.length === EACH);
      expect(seen.get("order-0")).toEqual([1, 2, 3, 4, 5]);
    });
  },
);
