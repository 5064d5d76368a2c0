import { afterEach, expect, it, vi } from "vitest";
import { createEnvelope } from "../../envelope/create-envelope.ts";
import { silentLogger } from "../../kernel/logger.ts";
import { sleep } from "../../kernel/wait.ts";
import { defineProject } from "../../projects/define-project.ts";
import { sagaBuilder } from "../../sagas/saga-builder.ts";
import { memoryInspection } from "../../stores/memory/inspection/memory-inspection.ts";
import { createMemoryDatabase } from "../../stores/memory/memory-database.ts";
import { memoryEngineStores } from "../../stores/memory/memory-engine-stores.ts";
import { insertEvents } from "../../stores/memory/outbox/publish-events.ts";
import { registerProject } from "../../stores/memory/projects/register-project.ts";
import { runDueWork } from "./run-due-work.ts";

afterEach(() => void vi.useRealTimers());

it("a call that crashes every scheduled run is dead-lettered, and slower calls finish before that", async () => {
  vi.useFakeTimers();
  const calls: string[] = [];
  const report = sagaBuilder("report", { startEvent: "START" }).step("render", {
    async invoke({ subject }) {
      await sleep(subject === "too-large" ? 50 : 1_000);
      calls.push(subject);
      if (subject !== "too-large") return null;
      vi.clearAllTimers(); // a crash: nothing in this run happens any more
      return new Promise<null>(() => undefined);
    },
    compensate: async () => null,
  });
  const project = defineProject({
    name: "cron",
    topics: ["in", { name: "events", onUnknown: "ignore" }],
    machines: [report.machine()],
    routes: [{ topic: "in", type: "START", machine: "report" }],
  });
  let nowMs = Date.now();
  const db = createMemoryDatabase({ clock: { now: () => new Date(nowMs) } });
  const charts = registerProject(db, project);
  for (const subject of ["too-large", "ordinary"]) {
    const envelope = createEnvelope({ type: "START", source: "/t", subject });
    insertEvents(db, [{ topic: "in", envelope }], "received");
  }

  let finishedRuns = 0;
  for (let pid = 0; pid < 8; pid += 1) {
    const stores = memoryEngineStores(db, {
      project: "cron",
      workerId: `w${pid}`,
      leaseMs: 10_000,
      effectLeaseMs: 15_000,
    });
    const options = {
      project,
      charts,
      stores,
      keys: undefined,
      logger: silentLogger,
      host: "h",
      pid,
      version: "1",
    };
    void runDueWork(options, new AbortController().signal).then(() => finishedRuns++);
    await vi.advanceTimersByTimeAsync(5_000);
    nowMs += 60_000;
  }

  expect(calls).toEqual([...Array(3).fill("too-large"), "ordinary", ...Array(4).fill("too-large")]);
  expect(finishedRuns).toBe(1);
  const inspect = memoryInspection(db);
  expect((await inspect.instances()).map(({ status }) => status)).toEqual(["done", "done"]);
  expect(await inspect.letters()).toMatchObject([
    { subject: "too-large", reason: "unknown_outcome" },
  ]);
});
