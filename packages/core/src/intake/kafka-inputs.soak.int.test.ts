import { promisify } from "node:util";
import { describe, it, type TestContext } from "vitest";
import { openGroupOffsets } from "../brokers/kafka/group-offsets.ts";
import { kafkaBroker } from "../brokers/kafka/kafka-broker.ts";
import { kafkaDeadLetters } from "../brokers/kafka/kafka-dead-letters.ts";
import type { KafkaOptions } from "../brokers/kafka/kafka-options.ts";
import { createEnvelope } from "../envelope/create-envelope.ts";
import { encodeEnvelope } from "../envelope/encode-envelope.ts";
import { newId } from "../kernel/ids.ts";
import { sleep } from "../kernel/wait.ts";
import { connectionChecksOf } from "../projects/connection-checks.ts";
import { isKafkaMissing, loadTestKafka } from "../testing/fixtures/brokers/kafka-installation.ts";
import { sharedKafka, type TestRecord } from "../testing/fixtures/brokers/test-kafka.ts";
import { watchedInputs } from "../testing/fixtures/brokers/watched-inputs.ts";
import { eventually } from "../testing/fixtures/eventually.ts";
import { skipReason } from "../testing/fixtures/skip-reason.ts";

const isMissing = isKafkaMissing();
const WAIT_MS = 60_000;
const LATEST = { connection: { "auto.offset.reset": "latest" } };

type Kind = "intake" | "source";
type Options = Partial<KafkaOptions> & { readonly beforeStore?: () => Promise<void> };

const range = (from: number, to: number) => Array.from({ length: to - from }, (_, n) => from + n);
const until = (what: string, check: () => unknown) =>
  eventually(what, async () => check(), WAIT_MS);

function recordOf(n: number, subject = "order"): TestRecord {
  const envelope = createEnvelope({ type: "t", source: "/s", subject, data: { n } });
  return { key: subject, value: encodeEnvelope(envelope) };
}

/** A topic, and workers' inputs on it that share one group and one store. */
async function scene(context: TestContext, kind: Kind, partitions = 1) {
  const kafka = await sharedKafka();
  const topic = `inputs-${newId()}`;
  await kafka.createTopic(topic, partitions);
  const { stored, warnings, startIntake, startSource } = watchedInputs(context);
  return {
    kafka,
    topic,
    stored,
    warnings,
    produce: (from: number, to: number) =>
      kafka.produce(
        topic,
        range(from, to).map((n) => recordOf(n)),
      ),
    start({ beforeStore, ...options }: Options = {}) {
      const settings = { url: kafka.url, client: loadTestKafka(), ...options };
      return kind === "source"
        ? startSource(kafkaDeadLetters({ ...settings, topic }), topic)
        : startIntake(
            {
              broker: kafkaBroker(settings),
              from: { topic, group: topic, startAt: "earliest" as const },
            },
            beforeStore,
          );
    },
    /** Delete the first partition's records before an offset, as retention does. */
    expire: (offset: number) =>
      kafka.admin("deleteRecords", [{ topic, partition: 0, offset }], { timeout: WAIT_MS }),
  };
}

describe.skipIf(isMissing).for(["intake", "source"] as const)(
  `a Kafka input of kind %s${skipReason(isMissing, "Kafka")}`,
  { concurrent: true, timeout: 240_000 },
  (kind) => {
    it("reads a recreated topic from its start, even if it is already longer than the old one", async (context) => {
      const { kafka, topic, stored, produce, start } = await scene(context, kind);
      await produce(0, 5);
      // A long backoff keeps the consumer from fetching while the topic is missing or short.
      const input = start({ connection: { "fetch.error.backoff.ms": 4_000 } });
      await until("the old records", () => stored.length === 5);
      await input.reports({ depth: 0 });
      await kafka.deleteTopic(topic);
      await kafka.createTopic(topic);
      await produce(5, 25);
      await until("the new records", () => new Set(stored).size === 25);
      await input.reports({ depth: 0 });
      await input.stop();
      await produce(25, 30);
      start();
      await until("the records after a restart", () => new Set(stored).size === 30);
    });

    it("skips only the records from before its first start, and reports those that expired unread", async (context) => {
      const { kafka, topic, stored, warnings, produce, start, expire } = await scene(context, kind);
      await produce(0, 3);
      const first = start(LATEST);
      await until("the first start", async () => (await committedOf(topic)) === 3);
      await first.stop();
      await produce(3, 20);
      await expire(10);
      const second = start({
        connection: { ...LATEST.connection, "topic.metadata.refresh.interval.ms": 1_000 },
      });
      await second.reports({ expired: 7, depth: 0 });
      await kafka.admin("createPartitions", topic, 2, WAIT_MS);
      await until("the new partition", async () => (await kafka.partitionsOf(topic)).length === 2);
      await kafka.produce(topic, [{ ...recordOf(20), partition: 1 }]);
      await until("its record", () => stored.includes(20));
      await second.reports({ expired: 7, depth: 0 });
      context.expect([...new Set(stored)]).toEqual(range(10, 21));
      context
        .expect(warnings.filter((entry) => "where" in entry))
        .toMatchObject([{ messages: 7, where: "partition 0, offsets 3 to 9" }]);
    });

    it.for(["topic", "group"] as const)(
      "stays failing while it may not read its %s, logs that once, and recovers without a record",
      async (denied, context) => {
        const { kafka, topic, warnings, start } = await scene(context, kind);
        await kafka.allow("topic", topic, "describe");
        await kafka.allow(denied === "topic" ? "group" : "topic", topic, "read");
        await until("the permissions", () => {
          const broker = kafkaBroker({ url: kafka.userUrl, client: loadTestKafka() });
          const intakes = [
            { broker, from: { topic, group: topic, startAt: "earliest" as const }, topic: "in" },
          ];
          const [check] = connectionChecksOf({ name: "shop", intakes });
          const lacks = `cannot read: the account lacks Read on ${denied} '${topic}'`;
          return check
            ?.checkPermissions?.()
            .then((found) => found.join() === lacks)
            .finally(broker.close);
        });
        const input = start({ url: kafka.userUrl });
        await input.reports({ state: "failing" });
        context.expect(await input.statesDuring(5_000)).toEqual(["failing"]);
        const { failingMs, error } = await input.report();
        context.expect(failingMs).toBeGreaterThanOrEqual(5_000);
        context.expect(error?.message).toMatch(new RegExp(`${denied} authorization failed`, "i"));
        context.expect(warnings).toHaveLength(1);
        await kafka.allow(denied, topic, "read");
        await input.reports({ state: "reading" });
      },
    );

    it("commits past a transaction's marker, and does not take it for an expired record", async (context) => {
      const { kafka, topic, stored, start } = await scene(context, kind);
      const producer = new (loadTestKafka().Producer)({
        ...kafka.settings,
        "transactional.id": topic,
      });
      const call = (method: string, ...args: unknown[]) =>
        promisify(Reflect.get(producer, method)).apply(producer, args);
      await call("connect", { topic, timeout: WAIT_MS });
      await call("initTransactions", WAIT_MS);
      for (const [n, end] of [
        "commitTransaction",
        "abortTransaction",
        "commitTransaction",
      ].entries()) {
        await call("beginTransaction");
        producer.produce(topic, 0, Buffer.from(recordOf(n).value ?? ""), null, null, undefined, []);
        await call("flush", WAIT_MS);
        await call(end, WAIT_MS);
      }
      await call("disconnect");
      const input = start();
      await until("the marker", async () => (await committedOf(topic)) === 6);
      context.expect([stored, (await input.report()).expired]).toEqual([[0, 2], undefined]);
    });
  },
);

describe
  .skipIf(isMissing)
  .concurrent(`a Kafka intake${skipReason(isMissing, "Kafka")}`, { timeout: 240_000 }, () => {
    it.for(["classic", "consumer"] as const)(
      "leaves the status to the worker that has the only partition, with the %s protocol",
      async (groupProtocol, context) => {
        const { stored, warnings, produce, start } = await scene(context, "intake");
        const owner = start({ groupProtocol });
        await produce(0, 1);
        await until("a record", () => stored.length === 1);
        const standby = start({ groupProtocol });
        await standby.reports({ state: "reading" });
        await standby.reports({ state: "unknown" });
        await owner.stop();
        await standby.reports({ state: "reading" });
        context.expect(warnings).toEqual([]);
      },
    );

    it("names the group protocol and the server's reason when its group refuses it", async (context) => {
      const { warnings, start } = await scene(context, "intake");
      const connection = { "group.remote.assignor": "none" };
      const refused = start({ groupProtocol: "consumer", connection });
      await refused.reports({ state: "failing" });
      context.expect(await refused.statesDuring(2_000)).toEqual(["failing"]);
      const { error } = await refused.report();
      context.expect(error?.message).toMatch(/groupProtocol 'consumer': Broker: .*assignor/);
      context.expect(warnings).toHaveLength(1);
    });

    it("skips the existing records of a topic that is added to a running group", async (context) => {
      const { kafka, topic, stored, produce, start } = await scene(context, "intake");
      const other = `${topic}-other`;
      await kafka.createTopic(other);
      await kafka.produce(other, [recordOf(-1)]);
      const broker = kafkaBroker({ url: kafka.url, client: loadTestKafka() });
      context.onTestFinished(() => broker.close({ drainMs: 0 }));
      await broker.input?.({ topic: other, group: topic }, "").subscribe().take(1);
      await produce(0, 3);
      start(LATEST);
      await until("the first start", async () => (await committedOf(topic)) === 3);
      await produce(3, 4);
      await until("the new record", () => stored.length > 0);
      context.expect(stored).toEqual([3]);
    });

    it("shows its lag, and keeps each subject's order while workers join, hang and leave", async (context) => {
      const { kafka, topic, stored, start } = await scene(context, "intake", 4);
      const total = 12_000;
      const subjectOf = (n: number) => n % 7;
      await kafka.produce(
        topic,
        range(0, total).map((n) => recordOf(n, `order-${subjectOf(n)}`)),
      );
      let release = (): void => undefined;
      const hang = new Promise<void>((_, reject) => {
        release = () => reject(new Error("the worker is gone"));
      });
      // This worker stores some batches and then hangs, so its partitions are taken over with messages in flight.
      const hung = start({
        handoverMs: 200,
        beforeStore: async () => (stored.length > 1_000 ? hang : undefined),
      });
      await until("some batches", () => stored.length > 1_000);
      await hung.reports({ depth: total - stored.length });
      const leaving = start({ beforeStore: () => sleep(100) });
      await until("the takeover", () => stored.length > 3_000);
      const last = start();
      await leaving.stop();
      release();
      await hung.stop();
      await last.reports({ depth: 0 });
      const bySubject = (numbers: number[]) => numbers.sort((a, b) => subjectOf(a) - subjectOf(b));
      context.expect(bySubject([...new Set(stored)])).toEqual(bySubject(range(0, total)));
    });
  });

/** The offset of a test's group in the first partition of its topic, as an outside monitor reads it. */
async function committedOf(topic: string): Promise<number | undefined> {
  const { settings } = await sharedKafka();
  const offsets = openGroupOffsets(loadTestKafka(), settings, { group: topic, timeoutMs: WAIT_MS });
  await sleep(200);
  return (await offsets.read([{ topic, partition: 0 }]).finally(offsets.close)).get(0);
}
