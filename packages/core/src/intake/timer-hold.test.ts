import { expect, it, onTestFinished } from "vitest";
import { createMemoryBrokerServer, memoryBroker } from "../brokers/memory/memory-broker.ts";
import { createEnvelope } from "../envelope/create-envelope.ts";
import { silentLogger } from "../kernel/logger.ts";
import { sleep } from "../kernel/wait.ts";
import { defineProject } from "../projects/define-project.ts";
import { createEngine } from "../runtime/engine.ts";
import { createMemoryDatabase } from "../stores/memory/memory-database.ts";
import { memoryEngineStores } from "../stores/memory/memory-engine-stores.ts";
import { registerProject } from "../stores/memory/projects/register-project.ts";
import { eventually } from "../testing/fixtures/eventually.ts";

const HOUR_MS = 3_600_000;
const chart = {
  id: "invoice",
  initial: "new",
  states: {
    new: { on: { issued: "open" } },
    open: { on: { paid: "paid" }, after: { [HOUR_MS]: "expired" } },
    paid: { type: "final" },
    expired: { type: "final" },
  },
};
const projectOf = (broker = memoryBroker(), holdTimersMs?: number) =>
  defineProject({
    name: "shop",
    topics: ["in", "events"],
    machines: [{ chart }],
    routes: ["issued", "paid"].map((type) => ({ topic: "in", type, machine: "invoice" })),
    intakes: [{ broker, from: "in", holdTimersMs }],
  });

it.for([
  ["expires by default", undefined, 300, "expired"],
  ["is paid with holdTimersMs", 60_000, 300, "paid"],
  ["expires if the intake takes longer than holdTimersMs", 100, 500, "expired"],
] as const)(
  "an invoice whose payment waited in the broker past the deadline %s",
  async ([, holdTimersMs, storingMs, state]) => {
    let skippedMs = 0;
    const db = createMemoryDatabase({ clock: { now: () => new Date(Date.now() + skippedMs) } });
    const server = createMemoryBrokerServer();
    const send = (type: string) =>
      memoryBroker(server).publish("in", createEnvelope({ type, subject: "i-1", source: "/bank" }));
    async function startWorker(workerId: string, delayMs: number) {
      const project = projectOf(memoryBroker(server), holdTimersMs);
      const worker = { project: "shop", workerId, leaseMs: 10_000, effectLeaseMs: 15_000 };
      const { intake, ...stores } = memoryEngineStores(db, worker);
      const receive: typeof intake.receive = (...batch) =>
        sleep(delayMs).then(() => intake.receive(...batch));
      const engine = createEngine({
        ...{ project, charts: registerProject(db, project), keys: undefined, logger: silentLogger },
        ...{ host: "test", pid: 1, version: "test", limits: { sweepMs: 10 } },
        stores: { ...stores, intake: { ...intake, receive } },
        timings: { claimMs: 20 },
      });
      onTestFinished(() => engine.stop());
      await engine.start();
      return engine;
    }

    const first = await startWorker("first", 0);
    await send("issued");
    await eventually("the timer", async () => db.timers.rows().length === 1);
    await first.stop();
    await send("paid");
    skippedMs = 2 * HOUR_MS;
    await startWorker("second", storingMs);
    await eventually("the end", async () => db.instances.rows()[0]?.status === "done");
    expect(db.instances.rows()[0]?.states).toEqual([state]);
  },
);

it.for([0, -1, 1.5, Infinity, "60s", null])("refuses holdTimersMs: %s", (value) => {
  expect(() => projectOf(undefined, value as number)).toThrow(/holdTimersMs.*positive integer/);
});
