import { describe, expect, it } from "vitest";
import type { RawMessage } from "../../envelope/messages/raw-message.ts";
import { closedAfterTest } from "../../testing/fixtures/closed-after-test.ts";
import { eventually } from "../../testing/fixtures/eventually.ts";
import { startKafka } from "../../testing/fixtures/failing-services/kafka-service.ts";
import { type GateRules, startKafkaGate } from "../../testing/fixtures/kafka-gate.ts";
import { isKafkaMissing, loadTestKafka } from "../../testing/fixtures/mock-kafka.ts";
import { skipReason } from "../../testing/fixtures/skip-reason.ts";
import type { DeadLetterReader } from "../dead-letter-queue.ts";
import { kafkaBroker } from "./kafka-broker.ts";
import { type KafkaDeadLetterOptions, kafkaDeadLetters } from "./kafka-dead-letters.ts";

const isMissing = isKafkaMissing();
const NEVER = new AbortController().signal;
const [READ, WRITE, DESCRIBE] = [3, 4, 8];
const LARGE = Buffer.alloc(1_500_000, "x");

function stored(body: Buffer, properties = {}): RawMessage {
  return { body, headers: {}, rawHeaders: [], properties };
}

async function setup(more: Partial<KafkaDeadLetterOptions> = {}) {
  const kafka = closedAfterTest(await startKafka("orders"));
  const fail = (text: string, partition = 0) =>
    kafka.produce("dlt", { partition, key: null, value: Buffer.from(text), headers: [] });
  await fail("old");
  const queue = closedAfterTest(kafkaDeadLetters({ ...kafka.options, topic: "dlt", ...more })("g"));
  return { kafka, fail, queue };
}

async function openGated(rules: GateRules) {
  const { port } = closedAfterTest(await startKafkaGate(rules));
  const options = { url: `kafka://127.0.0.1:${port}`, client: loadTestKafka(), timeoutMs: 20_000 };
  await closedAfterTest(kafkaBroker(options)).createTopics(["orders", "dlt"]);
  return closedAfterTest(kafkaDeadLetters({ ...options, topic: "dlt" })("g"));
}

function nextBodies(reader: DeadLetterReader): Promise<readonly string[]> {
  return eventually("a record", async () => {
    const batch = await reader.read(NEVER);
    return batch.length > 0 ? batch.map(({ message }) => String(message.body)) : undefined;
  });
}

describe.skipIf(isMissing)(
  `a Kafka dead-letter topic${skipReason(isMissing, "the Kafka stand-in: npm run kafka")}`,
  { timeout: 60_000 },
  () => {
    it("counts the records that the importing consumer group has not yet imported", async () => {
      const { fail, queue } = await setup();
      expect(await queue.inspect()).toEqual({ messages: 1 });
      const reader = await queue.open();
      await nextBodies(reader);
      expect(await queue.inspect()).toEqual({ messages: 1 });
      await reader.ack();
      expect(await queue.inspect()).toEqual({ messages: 0 });
      await reader.close();
      await Promise.all([fail("a", 0), fail("b", 3)]);
      expect(await queue.inspect()).toEqual({ messages: 2 });
    });

    it("skips old records with auto.offset.reset=latest, but not records that arrive while the import is stopped", async () => {
      const { kafka, fail, queue } = await setup({
        connection: { "auto.offset.reset": "latest" },
      });
      const earliest = closedAfterTest(kafkaDeadLetters({ ...kafka.options, topic: "dlt" })("g"));
      expect(await queue.inspect()).toEqual({ messages: 0 });
      const reader = await queue.open();
      await eventually("the starting offset to be committed", async () => {
        expect(await reader.read(NEVER)).toEqual([]);
        return (await earliest.inspect()).messages === 0 || undefined;
      });
      await reader.close();
      await fail("new");
      expect(await nextBodies(closedAfterTest(await queue.open()))).toEqual(["new"]);
    });

    it("replays a 1.5 MB record, and warns that the topic must allow that size", async () => {
      const { kafka, queue } = await setup();
      const plan = await queue.planReplay(stored(LARGE), "orders", "marker");
      expect(plan.warnings.at(-1)).toContain("max.message.bytes");
      await plan.send();
      expect((await kafka.next()).value?.equals(LARGE)).toBe(true);
    });

    it("rejects a record larger than the configured maxBytes when planning its replay", async () => {
      const { queue } = await setup({ maxBytes: 1_000 });
      await expect(queue.planReplay(stored(LARGE), "orders", "m")).rejects.toThrow(
        "the record has 1500017 bytes, and this source sends at most 66536",
      );
    });

    it("reports when the destination topic rejects a record as too large, and can still replay other records", async () => {
      const queue = await openGated({ produceMaxBytes: 1_048_588 });
      const replay = async (body: Buffer) =>
        (await queue.planReplay(stored(body), "orders", "m")).send();
      await expect(replay(LARGE)).rejects.toMatchObject({
        code: "BROKER_REFUSED",
        message: expect.stringContaining("too large for topic 'orders', and was not written"),
      });
      await replay(Buffer.from("small"));
    });

    it.each([
      ["", null],
      ["edited", Buffer.from("edited")],
    ])(
      "replays a tombstone as a null value unless its body was edited (body: '%s')",
      async (body, value) => {
        const { kafka, queue } = await setup();
        const tombstone = stored(Buffer.from(body), { isTombstone: true });
        await (await queue.planReplay(tombstone, "orders", "marker")).send();
        expect((await kafka.next()).value).toEqual(value);
      },
    );

    it.each([
      [[READ, WRITE, DESCRIBE], []],
      [[READ, DESCRIBE], ["cannot replay: the account lacks Write on topic 'orders'"]],
      [[WRITE, DESCRIBE], ["cannot import: the account lacks Read on topic 'dlt'"]],
    ])(
      "checks topic permissions: the allowed operation codes %j yield the problems %j",
      async (topicOperations, problems) => {
        const queue = await openGated({ topicOperations });
        expect(await queue.checkPermissions?.(["orders"])).toEqual(problems);
      },
    );

    it.each(["FindCoordinator", "OffsetFetch"] as const)(
      "reports a missing group permission when the %s request is denied",
      async (deniesGroupAt) => {
        const queue = await openGated({ topicOperations: [READ], deniesGroupAt });
        expect(await queue.checkPermissions?.([])).toEqual([
          "cannot import: the account lacks Read on group 'g'",
        ]);
        expect((await queue.inspect()).messages).toBeUndefined();
      },
    );

    it("does not create a missing destination topic while checking permissions", async () => {
      const { queue } = await setup();
      for (let times = 0; times < 2; times += 1)
        expect(await queue.checkPermissions?.(["orders", "none"])).toEqual([
          expect.stringContaining("cannot replay: topic 'none' does not exist"),
          expect.stringContaining("the server did not report"),
        ]);
    });
  },
);
