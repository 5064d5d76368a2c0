// A program written against release 0.1.0 (commit c039412). It must keep compiling and running, with only the changelog's upgrade steps.
// DATABASE_URL=<an empty database> node --import tsx 0.1.0.ts
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import {
  createEnvelope,
  createOnceRunner,
  decodeEnvelope,
  defineProject,
  type Envelope,
  encodeEnvelope,
  generateSealKey,
  type MachineDefinition,
  parseChart,
  parseSealKeys,
  RetryPolicy,
  type Service,
  sagaBuilder,
  silentLogger,
} from "@sagascope/core";
import { chartGraph } from "@sagascope/core/charts";
import { createMemoryEngine } from "@sagascope/core/memory";
import {
  findInstance,
  fromPgPool,
  openEnginePools,
  postgresEngineStores,
  publishEvents,
  registerProject,
} from "@sagascope/core/postgres";

const calls: string[] = [];
const relayed: Envelope[] = [];
const service =
  (name: string): Service =>
  async ({ subject }) => {
    calls.push(`${name} ${subject}`);
    if (name === "charge" && subject === "declined") throw new Error("card declined");
    return { ok: true };
  };

const saga = sagaBuilder("order", { startEvent: "START" })
  .step("reserve", { invoke: "reserve", compensate: "release" })
  .step("charge", { invoke: "charge", retry: new RetryPolicy({ maxAttempts: 2 }) });
const order: MachineDefinition = {
  chart: saga.build(),
  logic: {
    ...saga.logic(),
    services: {
      reserve: service("reserve"),
      release: service("release"),
      charge: service("charge"),
    },
  },
  services: { charge: { timeoutMs: 60_000 } },
};
const project = defineProject({
  name: "shop",
  topics: ["commands", { name: "events", onUnknown: "ignore" }],
  routes: [{ topic: "commands", type: "order.placed", machine: "order", event: "START" }],
  machines: [order],
  relays: [
    {
      name: "copy",
      topic: "events",
      types: ["order.charge.completed"],
      publish: async ({ envelope }) => void relayed.push(decodeEnvelope(envelope)),
    },
  ],
});
const placed = (subject: string) =>
  createEnvelope({ type: "order.placed", source: "/shop", subject, data: { sku: "a" } });

assert.ok(chartGraph(parseChart(order.chart)).states.some(({ name }) => name === "charge"));
assert.equal(decodeEnvelope(encodeEnvelope(placed("o-1"))).subject, "o-1");

// In memory: a retry, then a compensation.
const engine = createMemoryEngine(project);
await engine.publish("commands", placed("declined"));
await engine.runUntilQuiet();
await engine.advance(60_000);
assert.deepEqual((await engine.findInstance("order", "declined"))?.states, ["failed"]);
assert.deepEqual(
  calls.splice(0),
  ["reserve", "charge", "charge", "release"].map((name) => `${name} declined`),
);

// On PostgreSQL, as a cron job, in a shell that is also set up for a console.
execFileSync(process.execPath, ["apps/worker/bin/sagascope.mjs", "migrate"], {
  env: { ...process.env, SAGASCOPE_CONSOLE: "http://127.0.0.1:1" },
});
const connectionString = process.env.DATABASE_URL ?? "";
const logger = silentLogger;
const pools = openEnginePools(connectionString, assert.ifError);
const sql = fromPgPool(pools.work);
const charts = await registerProject(sql, project);
const stores = postgresEngineStores({
  pools,
  connectionString,
  project: project.name,
  workerId: "cron:1",
  leaseMs: 60_000,
  effectLeaseMs: 60_000,
  logger,
});
await stores.workers.register({ host: "cron", pid: process.pid, version: "1", machines: [] });
await publishEvents(sql, { topic: "commands", envelopes: [placed("o-1")], direction: "received" });
const keys = parseSealKeys(`k1:${generateSealKey()}`);
const { deadLettered } = await createOnceRunner({
  project,
  charts,
  stores,
  keys,
  logger,
}).runUntilQuiet();

assert.equal(deadLettered, 0);
assert.deepEqual(calls, ["reserve o-1", "charge o-1"]);
assert.deepEqual((await findInstance(sql, "order", "o-1"))?.states, ["completed"]);
assert.deepEqual(
  relayed.map(({ subject }) => subject),
  ["o-1"],
);
await stores.workers.leave();
await pools.close();
console.log("done");
