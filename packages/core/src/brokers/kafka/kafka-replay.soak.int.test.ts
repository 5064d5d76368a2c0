import { describe, expect, it } from "vitest";
import { packMessage, unpackMessage } from "../../dead-letters/stored-message.ts";
import { newId } from "../../kernel/ids.ts";
import {
  isKafkaMissing,
  loadTestKafka,
} from "../../testing/fixtures/brokers/kafka-installation.ts";
import { sharedKafka, type TestRecord } from "../../testing/fixtures/brokers/test-kafka.ts";
import { closedAfterTest } from "../../testing/fixtures/closed-after-test.ts";
import { eventually } from "../../testing/fixtures/eventually.ts";
import { skipReason } from "../../testing/fixtures/skip-reason.ts";
import type { FailedMessage } from "../dead-letter-queue.ts";
import { decodeJson } from "../json-mapping.ts";
import { kafkaBroker } from "./kafka-broker.ts";
import { kafkaDeadLetters } from "./kafka-dead-letters.ts";
import { headerEntries } from "./kafka-header-entries.ts";

const isMissing = isKafkaMissing();
const NEVER = new AbortController().signal;
/** The client would send `Buffer.alloc(0)` as null. */
const EMPTY = Buffer.alloc(1).subarray(0, 0);

async function setup(records: readonly TestRecord[], partitions = 1) {
  const kafka = await sharedKafka();
  const [from, to] = [`dlt-${newId()}`, `stock-${newId()}`];
  await Promise.all([kafka.createTopic(from), kafka.createTopic(to, partitions)]);
  await kafka.produce(from, records);
  const options = { url: kafka.url, client: loadTestKafka(), timeoutMs: 20_000 };
  return { kafka, from, to, options };
}

/** Import the records, seal and unseal them, and replay them one by one. */
async function replay(records: readonly TestRecord[], partitions = 1, more = {}) {
  const { kafka, from, to, options } = await setup(records, partitions);
  const queue = closedAfterTest(kafkaDeadLetters({ ...options, ...more, topic: from })(from));
  const reader = closedAfterTest(await queue.open());
  const failed: FailedMessage[] = [];
  await eventually(
    "the import",
    async () => failed.push(...(await reader.read(NEVER))) === records.length,
  );
  const warnings: string[] = [];
  for (const { message } of failed) {
    const stored = unpackMessage(packMessage({ broker: "kafka", from }, message)).message;
    const plan = await queue.planReplay(stored, to, "marker");
    warnings.push(plan.warnings.join("; "));
    await plan.send();
  }
  return { replayed: await kafka.read(to), warnings };
}

describe.skipIf(isMissing)(`a Kafka record${skipReason(isMissing, "Kafka: npm run kafka")}`, () => {
  it("is replayed with its empty or null key and value, and with every header", async () => {
    const headers: TestRecord["headers"] = [
      { ["__proto__"]: "odd" },
      { blank: EMPTY },
      { blank: "again" },
    ];
    const records = [
      { key: "zero", value: EMPTY },
      { key: "deleted", value: null },
      { key: EMPTY, value: "{}" },
      { key: null, value: "{}", headers },
    ];
    const { replayed, warnings } = await replay(records);
    const shown = ({ key, value }: TestRecord) => [key?.toString(), value?.toString()];
    expect(replayed.map(shown)).toEqual(records.map(shown));
    expect(replayed.slice(3).flatMap(headerEntries).map(String)).toEqual([
      "__proto__,odd",
      "blank,",
      "blank,again",
      "sagascope-replay,marker",
    ]);
    expect(warnings.filter((text) => text.includes("a new timestamp"))).toHaveLength(4);
    expect(warnings.map((text) => /tombstone|'blank'/.exec(text)?.[0])).toEqual([
      undefined,
      "tombstone",
      undefined,
      "'blank'",
    ]);
  });

  it("without a key is replayed to any partition of another topic", async () => {
    const records = Array.from({ length: 30 }, () => ({ value: "{}" }));
    const connection = { "sticky.partitioning.linger.ms": 0 };
    const { replayed } = await replay(records, 4, { connection });
    expect(new Set(replayed.map(({ partition }) => partition)).size).toBeGreaterThan(1);
  });

  it("that is a tombstone becomes no event, and decode can skip it", async () => {
    const headers = [{ tenant: "acme" }];
    const { from, options } = await setup([
      { key: "skipped", value: null, headers },
      { key: "deleted", value: null, headers },
      { key: "kept", value: "{}", headers },
    ]);
    const json = decodeJson({ type: "stock.changed", subjectFrom: { property: "key" } });
    const undecodable: string[] = [];
    const input = closedAfterTest(kafkaBroker(options)).input?.({ topic: from }, from);
    const subscription = input?.subscribe({
      decode: (message) => (String(message.properties.key) === "skipped" ? "skip" : json(message)),
      onUndecodable: ({ error }, raw) =>
        void undecodable.push(`${raw?.properties.key}: ${error.message}`),
    });
    const deliveries = (await subscription?.take(10)) ?? [];
    expect(deliveries.map(({ envelope }) => envelope.subject)).toEqual(["kept"]);
    await deliveries[0]?.ack();
    const sameGroup = kafkaDeadLetters({ ...options, topic: from })(`${from}.${from}`);
    closedAfterTest(sameGroup);
    await eventually("the commit", async () => (await sameGroup.inspect()).messages === 0);
    expect(undecodable).toEqual([expect.stringMatching(/^deleted: .*is a tombstone/)]);
  });
});
