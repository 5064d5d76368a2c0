import { describe, expect, it, type TestContext } from "vitest";
import type { BrokerAddress } from "../../brokers/broker-address.ts";
import { encodeEnvelope } from "../../envelope/encode-envelope.ts";
import { defineProject } from "../../projects/define-project.ts";
import type { ProjectDefinition } from "../../projects/project.ts";
import { envelopeOf } from "../../testing/contracts/brokers/contract-bench.ts";
import { isKafkaMissing } from "../../testing/fixtures/brokers/kafka-installation.ts";
import { kafka, nats, redis } from "../../testing/fixtures/brokers/other-streams.ts";
import { uniqueName } from "../../testing/fixtures/failing-services/bodies.ts";
import {
  isServerMissing,
  TEST_NATS_URL,
  TEST_REDIS_URL,
} from "../../testing/fixtures/network/test-servers.ts";
import { createTestDatabase } from "../../testing/fixtures/postgres/test-database.ts";
import { eventually, startTestEngine } from "../../testing/fixtures/postgres/test-engine.ts";

const OBSERVED = { observers: [{ name: "shop", topic: "in" }] };
const RELAYED = { relays: [{ name: "out", topic: "in", publish: async () => undefined }] };

async function createScene(context: TestContext, open: typeof redis) {
  const name = uniqueName();
  const stream = await open(context, name);
  const { broker } = stream;
  await stream.create();
  const database = await createTestDatabase();
  context.onTestFinished(() => broker.close().then(() => database.drop()));
  const stored = async (): Promise<number[]> => {
    const text = "SELECT (envelope->'data'->>'n')::int AS n FROM sagascope.event ORDER BY seq";
    return (await database.pool.query(text)).rows.map(({ n }) => n);
  };
  const send = (n: number) => stream.send([encodeEnvelope(envelopeOf("order", n))]);
  const start = (from: BrokerAddress, use: Partial<ProjectDefinition>) => {
    const intakes = [{ broker, from: { ...stream.from, ...from }, topic: "in" }];
    return startTestEngine(database, defineProject({ name, topics: ["in"], intakes, ...use }));
  };
  return {
    group: name,
    send,
    deleteGroup: () =>
      eventually("the group to be deleted", () =>
        stream.deleteGroup(name).then(
          () => true,
          () => false,
        ),
      ),
    /** Start a worker, send message `n`, and stop once it is stored. @returns all stored messages */
    async run(n: number, from: BrokerAddress = {}, use: Partial<ProjectDefinition> = RELAYED) {
      const engine = await start(from, use);
      try {
        await send(n);
        await eventually(`message ${n}`, async () => (await stored()).includes(n), 45_000);
      } finally {
        await engine.stop();
      }
      return stored();
    },
  };
}

describe.for([
  ["a Redis stream", redis, await isServerMissing(TEST_REDIS_URL)],
  ["a NATS stream", nats, await isServerMissing(TEST_NATS_URL)],
  ["a Kafka topic", kafka, isKafkaMissing()],
] as const)("a new group on %s", ([, open, isMissing]) => {
  const test = it.skipIf(isMissing);

  test("is refused while old messages would be processed, until it says where to start", async (context) => {
    const { send, run } = await createScene(context, open);
    await send(1);
    const refusal = /from.startAt is required.*"latest" to skip them/;
    await expect(run(2)).rejects.toThrow(refusal);
    await expect(run(2, {}, { ...OBSERVED, ...RELAYED })).rejects.toThrow(refusal);
    expect(await run(2, { startAt: "latest" })).toEqual([2]);
    await send(3);
    expect(await run(4)).toEqual([2, 3, 4]);
  });

  test("needs no start position on an empty stream", async (context) => {
    const { run } = await createScene(context, open);
    expect(await run(1)).toEqual([1]);
  });

  test("reads the history of a topic that is only observed", async (context) => {
    const { send, run } = await createScene(context, open);
    await send(1);
    expect(await run(2, {}, OBSERVED)).toEqual([1, 2]);
  });

  test("skips nothing after the broker has lost its position", async (context) => {
    const { group, send, run, deleteGroup } = await createScene(context, open);
    expect(await run(1, { group, startAt: "latest" })).toEqual([1]);
    await deleteGroup();
    await send(2);
    await expect(run(3, { group, startAt: "latest" })).rejects.toThrow("has lost the position");
    expect(await run(3, { group, startAt: "earliest" })).toEqual([1, 1, 2, 3]);
  });
});
