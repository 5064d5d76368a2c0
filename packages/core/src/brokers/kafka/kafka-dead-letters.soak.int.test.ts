import { describe, expect, it } from "vitest";
import type { RawMessage } from "../../envelope/messages/raw-message.ts";
import { isKafkaMissing, KAFKA_SKIP } from "../../testing/fixtures/brokers/kafka-installation.ts";
import { closedAfterTest } from "../../testing/fixtures/closed-after-test.ts";
import { eventually } from "../../testing/fixtures/eventually.ts";
import { startKafka } from "../../testing/fixtures/failing-services/kafka-service.ts";
import type { DeadLetterReader } from "../dead-letter-queue.ts";
import { type KafkaDeadLetterOptions, kafkaDeadLetters } from "./kafka-dead-letters.ts";

const NEVER = new AbortController().signal;
const LARGE = Buffer.alloc(1_500_000, "x");

function stored(body: Buffer, properties = {}): RawMessage {
  return { body, headers: {}, rawHeaders: [], properties };
}

async function setup(more: Partial<KafkaDeadLetterOptions> = {}, config?: Record<string, string>) {
  const kafka = closedAfterTest(await startKafka(config));
  const { topic, dlt } = kafka;
  const fail = (text: string, partition = 0) =>
    kafka.produce(dlt, { partition, key: null, value: Buffer.from(text), headers: [] });
  await fail("old");
  /** The consumer group has the dead-letter topic's name. */
  const open = (options: Partial<KafkaDeadLetterOptions> = {}) =>
    closedAfterTest(kafkaDeadLetters({ ...kafka.options, topic: dlt, ...options })(dlt));
  return { kafka, topic, dlt, fail, open, queue: open(more) };
}

function nextBodies(reader: DeadLetterReader): Promise<readonly string[]> {
  return eventually("a record", async () => {
    const batch = await reader.read(NEVER);
    return batch.length > 0 ? batch.map(({ message }) => String(message.body)) : undefined;
  });
}

describe.skipIf(isKafkaMissing())(
  `a Kafka dead-letter topic${KAFKA_SKIP}`,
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
      const { open, fail, queue } = await setup({
        connection: { "auto.offset.reset": "latest" },
      });
      const earliest = open();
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
      const { kafka, topic, queue } = await setup({}, { "max.message.bytes": "2000000" });
      const plan = await queue.planReplay(stored(LARGE), topic, "marker");
      expect(plan.warnings.at(-1)).toContain("max.message.bytes");
      await plan.send();
      expect((await kafka.next()).value?.equals(LARGE)).toBe(true);
    });

    it("rejects a record larger than the configured maxBytes when planning its replay", async () => {
      const { topic, queue } = await setup({ maxBytes: 1_000 });
      await expect(queue.planReplay(stored(LARGE), topic, "m")).rejects.toThrow(
        "the record has 1500017 bytes, and this source sends at most 66536",
      );
    });

    it("reports when the destination topic rejects a record as too large, and can still replay other records", async () => {
      const { topic, queue } = await setup();
      const replay = async (body: Buffer) =>
        (await queue.planReplay(stored(body), topic, "m")).send();
      await expect(replay(LARGE)).rejects.toMatchObject({
        code: "BROKER_REFUSED",
        message: expect.stringContaining(`too large for topic '${topic}', and was not written`),
      });
      await replay(Buffer.from("small"));
    });

    it.each([
      ["", null],
      ["edited", Buffer.from("edited")],
    ])(
      "replays a tombstone as a null value unless its body was edited (body: '%s')",
      async (body, value) => {
        const { kafka, topic, queue } = await setup();
        const tombstone = stored(Buffer.from(body), { isTombstone: true });
        await (await queue.planReplay(tombstone, topic, "marker")).send();
        expect((await kafka.next()).value).toEqual(value);
      },
    );

    it("names each ACL that the account lacks, until it has them all", async () => {
      const { kafka, topic, dlt, open } = await setup();
      const { userUrl, allow } = kafka.server;
      const queue = open({ url: userUrl, timeoutMs: 5_000 });
      // An ACL applies shortly after it is added.
      const expectProblems = (...problems: readonly string[]) =>
        expect.poll(() => queue.checkPermissions?.([topic]), { timeout: 30_000 }).toEqual(problems);
      const noWrite = `cannot replay: the account lacks Write on topic '${topic}'`;

      await Promise.all([allow("topic", dlt, "describe"), allow("topic", topic, "read")]);
      await expectProblems(`cannot import: the account lacks Read on topic '${dlt}'`, noWrite);
      await allow("topic", dlt, "read");
      await expectProblems(`cannot import: the account lacks Read on group '${dlt}'`, noWrite);
      expect((await queue.inspect()).messages).toBeUndefined();
      await allow("group", dlt, "read");
      await expectProblems(noWrite);
      await allow("topic", topic, "write");
      await expectProblems();

      expect(await nextBodies(closedAfterTest(await queue.open()))).toEqual(["old"]);
      await (await queue.planReplay(stored(Buffer.from("again")), topic, "marker")).send();
      expect(String((await kafka.next()).value)).toBe("again");
    });

    it("gives a replay a position only if the account may read the offsets of the group that failed", async () => {
      const { kafka, topic, open } = await setup();
      const { userUrl, allow } = kafka.server;
      const group = `${topic}.billing`;
      const rawHeaders = [
        ["kafka_dlt-original-topic", topic],
        ["kafka_dlt-original-consumer-group", group],
      ] as const;
      const message = { ...stored(Buffer.from("again")), rawHeaders };
      const plan = async () => {
        const queue = open({ url: userUrl, timeoutMs: 5_000 });
        return { queue, ...(await queue.planReplay(message, topic, "marker")) };
      };
      await allow("topic", topic, "write");
      const denied = await eventually("the topic's ACL", () => plan().catch(() => undefined));
      expect(denied.position).toBeUndefined();

      await allow("group", group, "describe");
      const { queue, send, position } = await eventually("the group's ACL", async () => {
        const planned = await plan();
        return planned.position && planned;
      });
      await send();
      const { partition, offset } = await kafka.next();
      expect(await queue.findUnprocessed?.(position?.() ?? null)).toBe(
        `group '${group}' has not committed offset ${offset} of partition ${partition}`,
      );
    });

    it("does not create a missing destination topic while checking permissions", async () => {
      const { topic, queue } = await setup();
      for (let times = 0; times < 2; times += 1)
        expect(await queue.checkPermissions?.([topic, `${topic}-none`])).toEqual([
          expect.stringContaining(`cannot replay: topic '${topic}-none' does not exist`),
        ]);
    });
  },
);
