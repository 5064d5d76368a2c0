import { describe, expect, it } from "vitest";
import {
  envelopeOf,
  largeEnvelope,
  newTopic,
  takeOne,
} from "../../testing/contracts/brokers/contract-bench.ts";
import {
  isKafkaMissing,
  KAFKA_SKIP,
  loadTestKafka,
} from "../../testing/fixtures/brokers/kafka-installation.ts";
import { startKafkaProxy } from "../../testing/fixtures/brokers/kafka-proxy.ts";
import { field } from "../../testing/fixtures/brokers/kafka-requests.ts";
import { sharedKafka, type TestKafka } from "../../testing/fixtures/brokers/test-kafka.ts";
import { closedAfterTest } from "../../testing/fixtures/closed-after-test.ts";
import { eventually } from "../../testing/fixtures/eventually.ts";
import { startFaultProxy } from "../../testing/fixtures/network/fault-proxy.ts";
import { kafkaBroker, kafkaSettingsOf } from "./kafka-broker.ts";
import { kafkaConnection } from "./kafka-connection.ts";
import type { KafkaOptions } from "./kafka-options.ts";

const PRODUCE = 0;
const NOT_ENOUGH_REPLICAS = 19;
const MISSING = "BROKER_ADDRESS_MISSING";

function open(url: string, more: Partial<KafkaOptions> = {}) {
  return closedAfterTest(kafkaBroker({ url, client: loadTestKafka(), timeoutMs: 20_000, ...more }));
}

async function keysIn(kafka: TestKafka, topic: string): Promise<readonly string[]> {
  return (await kafka.read(topic)).map(({ key }) => String(key));
}

/** The code with which a call fails, or "ok". */
function outcomeOf(call: Promise<unknown> | undefined): Promise<string> {
  return Promise.resolve(call).then(
    () => "ok",
    (error: { readonly code: string }) => error.code,
  );
}

function until(code: string, call: () => Promise<unknown> | undefined): Promise<boolean> {
  return eventually(code, async () => (await outcomeOf(call())) === code);
}

/** The response to a Produce request of version 9 to 12 for partition 0. */
function refusal(request: Buffer, topic: string): Buffer {
  return Buffer.concat([
    request.subarray(4, 8), // the correlation id
    Buffer.from([0, 2, topic.length + 1, ...Buffer.from(topic), 2]),
    field.int32(0),
    field.int16(NOT_ENOUGH_REPLICAS),
    Buffer.alloc(24, 0xff), // no offsets
    Buffer.from([1, 0, 0, 0, 0, 0, 0, 0, 0]),
  ]);
}

describe.skipIf(isKafkaMissing())(`publishing to Kafka${KAFKA_SKIP}`, () => {
  // A real server refuses only the first of two batches during a failover, at a moment that a test cannot choose.
  it.each([
    ["one request in flight, the default", {}, ["ok", "ok"], ["first", "second"]],
    [
      "several requests in flight",
      { "max.in.flight": 5 },
      ["BROKER_UNAVAILABLE", "ok"],
      ["second"],
    ],
  ])(
    "confirms only stored records if the server refuses a producer's first batch, with %s",
    async (_, connection, outcomes, stored) => {
      const [kafka, topic] = [await sharedKafka(), newTopic()];
      await kafka.createTopic(topic);
      let second: Promise<string> | undefined;
      const proxy = await startKafkaProxy(kafka.ports.open, (request) => {
        if (request.readInt16BE() !== PRODUCE || second !== undefined) return undefined;
        second = outcomeOf(broker.publish(topic, envelopeOf("second", 0)));
        // Nothing shows when the client has sent or queued the second batch.
        return new Promise((resolve) => setTimeout(resolve, 1_500, refusal(request, topic)));
      });
      closedAfterTest(proxy);
      const broker = open(`kafka://127.0.0.1:${proxy.port}`, { connection });

      const first = await outcomeOf(broker.publish(topic, envelopeOf("first", 0)));

      expect([first, await second]).toEqual(outcomes);
      expect(await keysIn(kafka, topic)).toEqual(stored);
      await broker.publish(topic, envelopeOf("third", 0));
      expect(await keysIn(kafka, topic)).toEqual([...stored, "third"]);
    },
  );

  it("stores each record that fits the topic's limit once, although its batch does not, and refuses only the others", async () => {
    const [kafka, topic] = [await sharedKafka(), newTopic()];
    await kafka.createTopic(topic, 1, { "max.message.bytes": "100000" });
    const broker = open(kafka.url, { connection: { "linger.ms": 100 } });
    const sizes = Array.from({ length: 40 }, (_, n) => (n % 10 === 3 ? 150_000 : 40_000));

    const outcomes = await Promise.all(
      sizes.map((bytes, n) => outcomeOf(broker.publish(topic, largeEnvelope(`o-${n}`, bytes)))),
    );

    expect(outcomes).toEqual(sizes.map((bytes) => (bytes > 100_000 ? "BROKER_REFUSED" : "ok")));
    const fitting = sizes.flatMap((bytes, n) => (bytes > 100_000 ? [] : [`o-${n}`]));
    expect([...(await keysIn(kafka, topic))].sort()).toEqual(fitting.sort());
  });

  it("does not create a topic with `createsTopics: false`, and publishes once the topic exists", async () => {
    const [kafka, topic] = [await sharedKafka(), newTopic()];
    const broker = open(kafka.url, { createsTopics: false, timeoutMs: 4_000 });
    const publish = () => broker.publish(topic, envelopeOf("order-1", 0));
    await until(MISSING, publish);
    expect(await kafka.partitionsOf(topic)).toEqual([]);
    await kafka.createTopic(topic);
    await publish();
    expect(await keysIn(kafka, topic)).toEqual(["order-1"]);
  });

  it("warns of a topic with one replica, and does not create a missing one to find out", async () => {
    const [kafka, topic, missing] = [await sharedKafka(), newTopic(), newTopic()];
    const broker = open(kafka.url);
    await broker.publish(topic, envelopeOf("order-1", 0));
    expect(await broker.findWarnings?.(topic)).toMatchObject([
      { found: expect.stringContaining(`topic '${topic}' has one replica`) },
    ]);
    expect(await broker.findWarnings?.(missing)).toEqual([]);
    expect(await kafka.partitionsOf(missing)).toEqual([]);
  });

  it("does not bring back a deleted existing topic, and recreates its own with all partitions", async () => {
    const [kafka, existing, own] = [await sharedKafka(), newTopic(), newTopic()];
    await kafka.createTopic(existing);
    const broker = open(kafka.url, { partitions: 7, timeoutMs: 4_000 });
    const output = broker.output?.({ topic: existing });
    const toExisting = () => output?.publish(envelopeOf("order-1", 0));
    const toOwn = () => broker.publish(own, envelopeOf("order-1", 0));
    await Promise.all([until("ok", toExisting), until("ok", toOwn)]);

    await Promise.all([kafka.deleteTopic(existing), kafka.deleteTopic(own)]);
    await Promise.all([until(MISSING, toExisting), until("ok", toOwn)]);

    expect(await kafka.partitionsOf(existing)).toEqual([]);
    expect(await kafka.partitionsOf(own)).toHaveLength(7);
    expect(await keysIn(kafka, own)).toContain("order-1");
  });

  it("publishes with only Write on a topic, and reports a revoked permission as denied", async () => {
    const [kafka, topic] = [await sharedKafka(), newTopic()];
    await kafka.createTopic(topic);
    await kafka.allow("topic", topic, "write");
    const broker = open(kafka.userUrl);
    const publish = () => broker.publish(topic, envelopeOf("order-1", 0));
    await until("ok", publish);
    await kafka.revoke("topic", topic, "write");
    await until("BROKER_DENIED", publish);
    await kafka.allow("topic", topic, "write");
    await until("ok", publish);
  });

  it("connects new clients to the cluster's nodes after the URL's host is gone", async () => {
    const [kafka, topic] = [await sharedKafka(), newTopic()];
    const forwarder = await startFaultProxy({ host: "127.0.0.1", port: kafka.ports.open });
    const broker = open(`kafka://127.0.0.1:${forwarder.port}`, { partitions: 1 });
    await broker.ping?.();
    await forwarder.close();

    await broker.publish(topic, envelopeOf("order-1", 0)); // a new admin client creates the topic

    expect((await takeOne(broker, topic)).envelope.subject).toBe("order-1");
  });

  it("also outlives the URL's host if it has only consumed", async () => {
    const [kafka, first, second] = [await sharedKafka(), newTopic(), newTopic()];
    for (const topic of [first, second])
      await open(kafka.url, { partitions: 1 }).publish(topic, envelopeOf(topic, 0));
    const forwarder = await startFaultProxy({ host: "127.0.0.1", port: kafka.ports.open });
    const broker = open(`kafka://127.0.0.1:${forwarder.port}`, { createsTopics: false });
    await takeOne(broker, first);
    await forwarder.close();

    expect((await takeOne(broker, second)).envelope.subject).toBe(second);
  });

  it("partitions keys as the Java client does, and spreads records without a key", async () => {
    const [kafka, topic] = [await sharedKafka(), newTopic()];
    await kafka.createTopic(topic, 7);
    const connection = { "sticky.partitioning.linger.ms": 0 };
    const options = { url: kafka.url, client: loadTestKafka(), connection, timeoutMs: 20_000 };
    const { produce } = closedAfterTest(kafkaConnection(kafkaSettingsOf(options)));
    // Hashes from the tests of Kafka's own `Utils.murmur2`.
    const hashes = { "21": -973932308, foobar: -790332482, abc: 479470107 };
    const keys = [...Object.keys(hashes), ...Array<null>(40).fill(null)];
    await Promise.all(
      keys.map((key) => produce(topic, { key, value: Buffer.from("x"), headers: [] })),
    );

    const records = await kafka.read(topic);
    for (const [name, hash] of Object.entries(hashes))
      expect(records.find(({ key }) => String(key) === name)?.partition).toBe(
        (hash & 0x7fffffff) % 7,
      );
    const keyless = records.filter(({ key }) => key === null);
    expect(new Set(keyless.map(({ partition }) => partition)).size).toBeGreaterThan(1);
  });
});
