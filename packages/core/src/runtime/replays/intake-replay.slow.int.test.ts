import { expect, it, onTestFinished } from "vitest";
import type { DecodeMessage } from "../../brokers/broker.ts";
import { createBroker } from "../../brokers/create-broker.ts";
import { decodeJson } from "../../brokers/json-mapping.ts";
import {
  createMemoryBrokerServer,
  memoryBroker,
  memoryDriver,
} from "../../brokers/memory/memory-broker.ts";
import { createEnvelope } from "../../envelope/create-envelope.ts";
import { encodeEnvelope } from "../../envelope/encode-envelope.ts";
import { defineProject } from "../../projects/define-project.ts";
import { unsealLetter } from "../../stores/postgres/dead-letters/unseal-letter.ts";
import { fromPgPool, requestCommand } from "../../stores/postgres/index.ts";
import { largeEnvelope } from "../../testing/contracts/brokers/contract-bench.ts";
import { createTestDatabase } from "../../testing/fixtures/postgres/test-database.ts";
import {
  eventually,
  startTestEngine,
  TEST_SEAL_KEYS,
} from "../../testing/fixtures/postgres/test-engine.ts";

const decode: DecodeMessage = ({ body, headers }) => {
  if (headers.token !== undefined) throw new Error(`rejected ${headers.token}`);
  return createEnvelope({
    id: headers.id,
    type: "t.large",
    source: "/legacy",
    subject: Buffer.from(body).toString(),
  });
};

it("an undecodable broker message is dead-lettered with its original encrypted, and can be replayed once the intake can decode it [BRK-29]", async () => {
  const database = await createTestDatabase();
  onTestFinished(() => database.drop());
  const sql = fromPgPool(database.pool);
  const server = createMemoryBrokerServer();
  const start = async (maxBytes: number, mapping?: DecodeMessage) => {
    const engine = await startTestEngine(
      database,
      defineProject({
        name: "shop",
        topics: ["in", "events"],
        machines: [
          {
            chart: {
              id: "order",
              initial: "new",
              states: { new: { on: { GO: "open" } }, open: {} },
            },
            logic: {},
          },
        ],
        routes: [{ topic: "in", type: "t.large", machine: "order", event: "GO" }],
        intakes: [
          {
            broker: memoryBroker(server, { maxBytes }),
            from: "legacy",
            topic: "in",
            decode: mapping,
          },
        ],
      }),
    );
    onTestFinished(() => engine.stop(0));
    return engine;
  };
  const column = async (text: string, ...values: unknown[]) =>
    (await database.pool.query({ text, values, rowMode: "array" })).rows.flat();
  const openLetters = () =>
    column("SELECT id FROM sagascope.dead_letter WHERE resolved_at IS NULL ORDER BY id");
  const replay = async (letterId: string, dryRun: boolean) => {
    const id = await requestCommand(sql, {
      project: "shop",
      kind: "replay",
      target: { letterId },
      actor: "test",
      reason: "fixed",
      dryRun,
    });
    return eventually(
      "the report",
      async () =>
        (
          await column(
            "SELECT result FROM sagascope.operator_command WHERE id = $1 AND result IS NOT NULL",
            id,
          )
        )[0],
    );
  };

  const large = ` ${encodeEnvelope(largeEnvelope("order-2", 2_000))}`;
  server.put("legacy", "", Buffer.from("order-1"), { id: "m-1" });
  server.put("legacy", "", Buffer.from(large));
  const unfixed = await start(1_000);
  await eventually("two dead letters", async () => (await openLetters()).length === 2);
  const ids = await openLetters();
  expect(String(await column("SELECT l::text FROM sagascope.dead_letter l"))).not.toContain(
    "order-",
  );
  expect(
    await unsealLetter(sql, TEST_SEAL_KEYS, { id: ids[0], actor: "test", reason: "inspect" }),
  ).toEqual([
    { path: "/body", value: { utf8: "order-1" } },
    { path: "/rawHeaders", value: [["id", "m-1"]] },
  ]);
  for (const id of ids)
    expect((await replay(id, false)).refusals).toEqual([
      expect.stringContaining("still cannot be read"),
    ]);
  await unfixed.stop();

  await start(10_000, decode);
  expect(await replay(ids[0], true)).toMatchObject({
    outcome: "processed",
    checks: [{ detail: expect.stringMatching(/subject 'order-1'.*machine 'order'/) }],
  });
  expect(await column("SELECT id FROM sagascope.event")).toEqual([]);
  for (const id of ids) expect((await replay(id, false)).outcome).toBe("processed");
  expect((await replay(ids[0], false)).outcome).toBe("refused");
  server.put("legacy", "", Buffer.from("order-3"), { id: "m-3" });
  await eventually(
    "three instances",
    async () => (await column("SELECT 1 FROM sagascope.instance")).length === 3,
  );
  expect(await openLetters()).toEqual([]);
  expect(await column("SELECT envelope::text FROM sagascope.event")).toContain(large);

  // The decoder's error quotes a secret header.
  server.put("legacy", "", Buffer.from("order-4"), { token: "hunter22" });
  const rejected = await eventually("its dead letter", async () => (await openLetters())[0]);
  const [errors] = await column(
    "SELECT errors::text FROM sagascope.dead_letter WHERE id = $1",
    rejected,
  );
  expect(errors).toContain("rejected ***");
  expect((await replay(rejected, true)).refusals).toEqual([
    expect.stringContaining("rejected ***"),
  ]);
});

it("an undecodable record's dead letter has the mapped subject, and shows its properties except secrets", async () => {
  const database = await createTestDatabase();
  onTestFinished(() => database.drop());
  const server = createMemoryBrokerServer();
  const driver = memoryDriver(server);
  const details = () => ({
    rawHeaders: [],
    properties: { key: Buffer.from("7"), offset: 3, token: "hunter22" },
  });
  const broker = createBroker({
    ...driver,
    open: (topic, inflow) =>
      driver.open(topic, {
        ...inflow,
        push: (arrivals) => inflow.push(arrivals.map((one) => Object.assign(one, { details }))),
      }),
  });
  const decode = decodeJson({ type: "t", subjectFrom: { property: "key" }, subjectPrefix: "o-" });
  const engine = await startTestEngine(
    database,
    defineProject({
      name: "shop",
      topics: ["in", "events"],
      machines: [],
      routes: [],
      intakes: [{ broker, from: "legacy", topic: "in", decode }],
    }),
  );
  onTestFinished(() => engine.stop(0));
  server.put("legacy", "", Buffer.from("<order/>"));
  const letter = await eventually(
    "its dead letter",
    async () => (await database.pool.query("SELECT * FROM sagascope.dead_letter")).rows[0],
  );
  expect(letter).toMatchObject({
    subject: "o-7",
    envelope: { body: "***", properties: { key: "7", offset: 3, token: "***" } },
  });
  const request = { id: letter.id, actor: "test", reason: "inspect" };
  expect(await unsealLetter(fromPgPool(database.pool), TEST_SEAL_KEYS, request)).toContainEqual({
    path: "/properties/token",
    value: "hunter22",
  });
});
