import { expect, it, onTestFinished } from "vitest";
import { createBroker } from "../../brokers/create-broker.ts";
import { BrokerRefusedError } from "../../brokers/errors.ts";
import { createMemoryBrokerServer, memoryDriver } from "../../brokers/memory/memory-broker.ts";
import { jsonLogger } from "../../kernel/logger.ts";
import { defineProject } from "../../projects/define-project.ts";
import { toBroker } from "../../projects/intake.ts";
import { createTestDatabase } from "../../testing/fixtures/postgres/test-database.ts";
import {
  eventually,
  publish,
  startTestEngine,
} from "../../testing/fixtures/postgres/test-engine.ts";

const SUBJECTS = 12;

it("a relay treats a broker timeout as an outage: it uses up no attempts, blocks no other work, and logs one warning", async () => {
  const database = await createTestDatabase();
  onTestFinished(() => database.drop());
  let isDown = true;
  let hasOtherRun = false;
  const sent: string[] = [];
  const broker = createBroker({
    ...memoryDriver(createMemoryBrokerServer()),
    async publish({ id }) {
      if (isDown) await new Promise(() => undefined);
      if (id === "0/0") throw new BrokerRefusedError("memory", "too large");
      sent.push(id);
    },
  });
  const lines: { message: string }[] = [];
  const project = defineProject({
    name: "shop",
    topics: ["events", "other"],
    machines: [],
    routes: [],
    relays: [
      {
        name: "out",
        topic: "events",
        publish: toBroker(broker),
        timeoutMs: 50,
        attemptsMax: 1,
        concurrency: 2,
      },
      {
        name: "other",
        topic: "other",
        publish: async () => {
          hasOtherRun = true;
        },
      },
    ],
  });
  const engine = await startTestEngine(database, project, {
    logger: jsonLogger((line) => lines.push(JSON.parse(line))),
    limits: { heldMax: SUBJECTS, sweepMs: 50 },
  });
  onTestFinished(() => engine.stop(0));
  const letters = async () =>
    (await database.pool.query("SELECT envelope_id AS id FROM sagascope.dead_letter")).rows;

  for (const n of [0, 1])
    for (let s = 0; s < SUBJECTS; s += 1)
      await publish(database.pool, "events", "t", `s-${s}`, {}, { id: `${s}/${n}` });
  await publish(database.pool, "other", "t", "x");
  await eventually("the other relay", async () => hasOtherRun);
  expect(await letters()).toEqual([]);

  isDown = false;
  await eventually("the backlog", async () => sent.length === 2 * SUBJECTS - 1);
  expect(await letters()).toEqual([{ id: "0/0" }]);
  for (let s = 1; s < SUBJECTS; s += 1)
    expect(sent.filter((id) => id.startsWith(`${s}/`))).toEqual([`${s}/0`, `${s}/1`]);
  expect(lines.filter(({ message }) => /available|held/.test(message))).toMatchObject([
    { level: "warn", relay: "out", broker: "memory" },
    { level: "info", relay: "out", broker: "memory" },
  ]);
});
