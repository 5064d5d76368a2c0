import { describe, it, type TestContext } from "vitest";
import { openGroupOffsets } from "../brokers/kafka/group-offsets.ts";
import { kafkaBroker } from "../brokers/kafka/kafka-broker.ts";
import type { KafkaOptions } from "../brokers/kafka/kafka-options.ts";
import { createEnvelope } from "../envelope/create-envelope.ts";
import { encodeEnvelope } from "../envelope/encode-envelope.ts";
import { newId } from "../kernel/ids.ts";
import { shareOf } from "../kernel/share.ts";
import { connectionChecksOf } from "../projects/connection-checks.ts";
import type { IntakeDefinition } from "../projects/intake.ts";
import { intakesOfShare } from "../projects/project-of-share.ts";
import { isKafkaMissing, loadTestKafka } from "../testing/fixtures/brokers/kafka-installation.ts";
import { sharedKafka } from "../testing/fixtures/brokers/test-kafka.ts";
import { watchedInputs } from "../testing/fixtures/brokers/watched-inputs.ts";
import { skipReason } from "../testing/fixtures/skip-reason.ts";

const isMissing = isKafkaMissing();
const WAIT = { timeout: 90_000 };

const range = (from: number, to: number) => Array.from({ length: to - from }, (_, n) => from + n);
const subjectOf = (n: number) => `${n % 2 ? "заказ" : "order"}-${n}`;
const ownedBy = (index: number, numbers: readonly number[]) =>
  numbers.filter((n) => shareOf(subjectOf(n), 2) === index);
const sorted = (numbers: readonly number[]) => [...new Set(numbers)].sort((a, b) => a - b);
const envelopeOf = (n: number) =>
  createEnvelope({ type: "t", source: "/s", subject: subjectOf(n), data: { n } });

/** A topic for two shares. */
async function scene(context: TestContext, partitions: number) {
  const kafka = await sharedKafka();
  const topic = `shares-${newId()}`;
  await kafka.createTopic(topic, partitions);
  const brokerWith = (options?: Partial<KafkaOptions>) => {
    const broker = kafkaBroker({ url: kafka.url, client: loadTestKafka(), ...options });
    context.onTestFinished(() => broker.close());
    return broker;
  };
  const relay = brokerWith();
  let kept: number | undefined;
  const intakeOf = (
    index: number,
    from: IntakeDefinition["from"],
    options?: Partial<KafkaOptions>,
  ) =>
    intakesOfShare(
      { intakes: [{ broker: brokerWith(options), from, topic: "in" }] },
      { index, count: 2 },
      async (_topic, found, replaces) => {
        kept = replaces ? found : (kept ?? found);
        return kept;
      },
    )[0] as IntakeDefinition;
  const publish = (numbers: readonly number[]) =>
    Promise.all(numbers.map((n) => relay.publish(topic, envelopeOf(n))));
  return { kafka, topic, intakeOf, publish };
}

describe.skipIf(isMissing)(
  `shares on one Kafka topic${skipReason(isMissing, "Kafka")}`,
  { concurrent: true, timeout: 240_000 },
  () => {
    it("each share reads exactly its own subjects, also after one of its workers has left", async (context) => {
      const { expect } = context;
      const { kafka, topic, intakeOf, publish } = await scene(context, 6);
      await publish(range(0, 40));
      const [first, second] = [watchedInputs(context), watchedInputs(context)];
      const leaving = first.startIntake(intakeOf(1, topic));
      const staying = first.startIntake(intakeOf(1, topic));
      second.startIntake(intakeOf(2, { topic, group: topic }));
      await expect.poll(() => sorted(first.stored), WAIT).toEqual(ownedBy(1, range(0, 40)));
      await leaving.stop();
      await publish(range(40, 80));
      await expect.poll(() => sorted(first.stored), WAIT).toEqual(ownedBy(1, range(0, 80)));
      await expect.poll(() => sorted(second.stored), WAIT).toEqual(ownedBy(2, range(0, 80)));
      await staying.reports({ state: "reading", depth: 0 });

      const group = { group: `${topic}.share-2-of-2`, timeoutMs: WAIT.timeout };
      const offsets = openGroupOffsets(loadTestKafka(), kafka.settings, group);
      context.onTestFinished(offsets.close);
      const all = range(0, 6).map((partition) => ({ topic, partition }));
      await expect
        .poll(async () => sorted([...(await offsets.read(all)).keys()]), WAIT)
        .toEqual([1, 3, 5]);
    });

    it("librdkafka's default partitioner sends records to other shares, and murmur2_random does not", async (context) => {
      const { kafka, topic } = await scene(context, 4);
      const countMisplaced = async (partitioner: string) => {
        const records = range(0, 40).map((n) => ({
          key: subjectOf(n),
          value: encodeEnvelope(envelopeOf(n)),
        }));
        await kafka.produce(topic, records, { partitioner });
        return (await kafka.read(topic)).filter(
          ({ key, partition }) => shareOf(String(key), 4) !== partition + 1,
        ).length;
      };
      context.expect(await countMisplaced("murmur2_random")).toBe(0);
      context.expect(await countMisplaced("consistent_random")).toBeGreaterThan(20);
    });

    it("reads nothing from a topic whose partitions the shares cannot divide", async (context) => {
      const { expect } = context;
      const { topic, intakeOf, publish } = await scene(context, 3);
      await publish(range(0, 10));
      const problem = `topic '${topic}' has 3 partitions, which 2 shares cannot divide`;
      const intakes = [intakeOf(1, topic), intakeOf(1, { topic })];
      for (const { run } of connectionChecksOf({ name: "shop", intakes }))
        await expect(run()).rejects.toThrow(problem);
      const { stored, startIntake } = watchedInputs(context);
      const input = startIntake(intakeOf(1, topic));
      await expect.poll(async () => (await input.report()).error?.message, WAIT).toContain(problem);
      expect(stored).toEqual([]);
    });

    it("stops when partitions are added, and reads on once their number is declared", async (context) => {
      const { expect } = context;
      const { kafka, topic, intakeOf, publish } = await scene(context, 2);
      const { stored, startIntake } = watchedInputs(context);
      const input = startIntake(intakeOf(1, topic));
      await publish(range(0, 10));
      await expect.poll(() => sorted(stored), WAIT).toEqual(ownedBy(1, range(0, 10)));
      await kafka.admin("createPartitions", topic, 4, WAIT.timeout);
      await expect
        .poll(async () => (await input.report()).error?.message, WAIT)
        .toContain("had 2 partitions and now has 4");
      const records = range(10, 30).map((n) => ({
        key: subjectOf(n),
        value: encodeEnvelope(envelopeOf(n)),
      }));
      await kafka.produce(topic, records);
      expect(await input.statesDuring(1_000)).toEqual(["failing"]);
      expect(sorted(stored)).toEqual(ownedBy(1, range(0, 10)));
      await input.stop();
      startIntake(intakeOf(1, topic, { partitions: 4 }));
      await expect.poll(() => sorted(stored), WAIT).toEqual(ownedBy(1, range(0, 30)));
    });
  },
);
