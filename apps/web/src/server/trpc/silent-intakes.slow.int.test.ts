import { defineProject } from "@sagascope/core";
import { expect, it, onTestFinished } from "vitest";
import {
  createMemoryBrokerServer,
  memoryBroker,
} from "../../../../../packages/core/src/brokers/memory/memory-broker.ts";
import { startTestEngine } from "../../../../../packages/core/src/testing/fixtures/postgres/test-engine.ts";
import { runHere } from "../../../../worker/src/cli/testing/run-here.ts";
import { openTestDatabase } from "../testing/open-test-database.ts";
import { actorAs, callerAs } from "./testing/caller-as.ts";

it("names an intake wherever an order is not found, until it has received a message", async () => {
  const database = await openTestDatabase();
  const server = createMemoryBrokerServer();
  const start = () => {
    const broker = memoryBroker(server);
    const intakes = ["busy", "deaf"].map((from) => ({
      broker,
      from,
      topic: "bus",
      decode: () => "skip" as const,
    }));
    return startTestEngine(database, defineProject({ name: "shop", topics: ["bus"], intakes }));
  };
  const send = (topic: string) => server.put(topic, "x", Buffer.from("{}"));
  const viewer = (machines?: string[]) =>
    callerAs("viewer", { ...database, actor: { ...actorAs("viewer"), machines } });
  const named = async (caller = viewer()) => {
    const { unrecorded } = await caller.subjects.diagnosis({ subject: "order-42" });
    const found = await caller.search.all({ text: "order-42" });
    return [unrecorded, found].flatMap((one) => one?.silentIntakes?.map(({ name }) => name) ?? []);
  };
  const expectNamed = () => expect.poll(named, { timeout: 30_000 });
  let engine = await start();
  onTestFinished(() => engine.stop().then(() => database.drop()));
  send("busy");
  await expectNamed().toEqual(["memory deaf", "memory deaf"]);

  await engine.stop();
  await expectNamed().toEqual([]);
  engine = await start();
  await expectNamed().toEqual(["memory deaf", "memory deaf"]);
  expect(await named(viewer(["order"]))).toEqual([]);
  const { stderr } = await runHere({ DATABASE_URL: database.url }, ["diagnose", "order-42"]);
  expect(stderr).toMatch(/'order-42'\. The intake from memory deaf has received no message since/);
  const { stdout } = await runHere({ DATABASE_URL: database.url }, ["doctor"]);
  expect(stdout.match(/^.*has received no message/gm)).toEqual([
    "warning  inputs: Intake memory deaf has received no message",
  ]);

  send("deaf");
  await expectNamed().toEqual([]);
});
