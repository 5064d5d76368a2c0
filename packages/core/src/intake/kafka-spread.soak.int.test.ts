import { describe, it, type TestContext } from "vitest";
import { kafkaBroker } from "../brokers/kafka/kafka-broker.ts";
import type { KafkaOptions } from "../brokers/kafka/kafka-options.ts";
import { createEnvelope } from "../envelope/create-envelope.ts";
import { encodeEnvelope } from "../envelope/encode-envelope.ts";
import { newId } from "../kernel/ids.ts";
import type { IntakeDefinition } from "../projects/intake.ts";
import { intakesOfShare } from "../projects/project-of-share.ts";
import {
  isKafkaMissing,
  KAFKA_SKIP,
  loadTestKafka,
} from "../testing/fixtures/brokers/kafka-installation.ts";
import { sharedKafka } from "../testing/fixtures/brokers/test-kafka.ts";
import { watchedInputs } from "../testing/fixtures/brokers/watched-inputs.ts";

const WAIT = { timeout: 90_000, interval: 250 };
/** The partitions of share 1/4, among 16. */
const OWN = [0, 4, 8, 12];

async function scene(context: TestContext, groupProtocol: KafkaOptions["groupProtocol"]) {
  const kafka = await sharedKafka();
  const topic = `spread-${newId()}`;
  await kafka.createTopic(topic, 16);
  const stores: number[][] = [];
  let sent = 0;
  const intakeIn = (group: string): IntakeDefinition => ({
    broker: kafkaBroker({ url: kafka.url, client: loadTestKafka(), groupProtocol }),
    from: { topic, group },
  });
  const start = (intake: IntakeDefinition) => {
    const { stored, warnings, startIntake } = watchedInputs(context);
    stores.push(stored);
    return { ...startIntake(intake), stored, warnings };
  };
  const share = { index: 1, count: 4 };
  return {
    startWorker: () =>
      start(intakesOfShare({ intakes: [intakeIn(topic)] }, share)[0] as IntakeDefinition),
    /** A member of the share's group with the assignor of 0.6. */
    startOldWorker: () => start(intakeIn(`${topic}.share-1-of-4`)),
    /** Send a record to each own partition. @returns how many each reading worker got, most first */
    async spread(): Promise<readonly number[]> {
      const first = sent;
      const records = OWN.map((partition) => ({
        partition,
        value: encodeEnvelope(createEnvelope({ type: "t", source: "/s", data: { n: sent++ } })),
      }));
      await kafka.produce(topic, records);
      await context.expect.poll(() => new Set(stores.flat()).size, WAIT).toBe(sent);
      const counts = stores.map((stored) => stored.filter((n) => n >= first).length);
      return counts.filter((count) => count > 0).sort((a, b) => b - a);
    },
  };
}

describe.skipIf(isKafkaMissing())(
  `the workers of a share${KAFKA_SKIP}`,
  { concurrent: true, timeout: 240_000 },
  () => {
    it.for(["classic", "consumer"] as const)(
      "divide its partitions evenly as they join and leave, with the %s protocol",
      async (protocol, context) => {
        const { startWorker, spread } = await scene(context, protocol);
        const leaving = [startWorker(), startWorker()];
        await context.expect.poll(spread, WAIT).toEqual([2, 2]);
        startWorker();
        startWorker();
        await context.expect.poll(spread, WAIT).toEqual([1, 1, 1, 1]);
        await leaving[0]?.stop();
        await context.expect.poll(spread, WAIT).toEqual([2, 1, 1]);
        await leaving[1]?.stop();
        await context.expect.poll(spread, WAIT).toEqual([2, 2]);
      },
    );

    it("stand by while an older worker reads, and continue at its offsets, as it does after a rollback", async (context) => {
      const { expect } = context;
      const { startWorker, startOldWorker, spread } = await scene(context, "classic");
      const old = startOldWorker();
      await spread();
      const upgraded = startWorker();
      await upgraded.reports({ state: "reading" });
      await upgraded.reports({ state: "unknown" }); // a standby
      expect(upgraded.warnings).toEqual([]);
      await spread();
      await old.reports({ depth: 0 });
      await old.stop();
      await spread();
      await upgraded.reports({ state: "reading", depth: 0 });
      const restored = startOldWorker();
      await restored.reports({ state: "failing" });
      await upgraded.stop();
      await spread();
      expect([old, upgraded, restored].map(({ stored }) => stored.length)).toEqual([8, 4, 4]);
    });

    it("read beside an older worker with the consumer protocol", async (context) => {
      const { startWorker, startOldWorker, spread } = await scene(context, "consumer");
      startOldWorker();
      await spread();
      startWorker();
      await context.expect.poll(spread, WAIT).toEqual([2, 2]);
    });
  },
);
