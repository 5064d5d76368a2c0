import { expect, it } from "vitest";
import type { BatchResult } from "../../dispatcher/batches/batch-result.ts";
import { createEnvelope } from "../../envelope/create-envelope.ts";
import { silentLogger } from "../../kernel/logger.ts";
import { laneOf } from "../../planner/work/work.ts";
import { createMemoryDatabase } from "../../stores/memory/memory-database.ts";
import { memoryEngineStores } from "../../stores/memory/memory-engine-stores.ts";
import { insertEvents } from "../../stores/memory/outbox/publish-events.ts";
import { registerProject } from "../../stores/memory/projects/register-project.ts";
import { eventually } from "../../testing/fixtures/eventually.ts";
import {
  AFTER,
  BEFORE,
  READ_MAX,
  STRANDED,
  WAIT_MS,
} from "../../testing/fixtures/operations/stranded-timers.ts";
import { manualClock } from "../../testing/kit/manual-clock.ts";
import { createMemoryEngine } from "../../testing/kit/memory-engine.ts";
import { simulatedClock } from "../../testing/kit/simulated-clock.ts";
import { createEngine } from "../engine.ts";

const waitFor = (subject: string) => createEnvelope({ type: "wait", source: "/test", subject });

it("a worker fires a due timer even when more than a page of earlier timers belong to a machine version that it cannot run", async () => {
  const time = manualClock();
  const db = createMemoryDatabase({ clock: time });
  const first = createMemoryEngine(BEFORE, { clock: simulatedClock(time), database: db });
  await first.publish("in", ...STRANDED.map(waitFor));
  await first.runUntilQuiet();
  time.advance(WAIT_MS);

  const worker = { project: AFTER.name, workerId: "w", leaseMs: 10_000, effectLeaseMs: 15_000 };
  const engine = createEngine({
    project: AFTER,
    charts: registerProject(db, AFTER),
    stores: memoryEngineStores(db, worker),
    keys: undefined,
    logger: silentLogger,
    host: "h",
    pid: 1,
    version: "1",
    limits: { readMax: READ_MAX, sweepMs: 1 },
  });
  await engine.start();
  const timersOf = (subject: string) => db.timers.rows().filter((row) => row.subject === subject);
  insertEvents(db, [{ topic: "in", envelope: waitFor("new") }], "received");
  await eventually("the timer to be set", async () => timersOf("new").length > 0);
  time.advance(WAIT_MS);
  await eventually("the timer to fire", async () => timersOf("new").length === 0);
  await engine.stop();
  expect(db.timers.rows().map(({ subject }) => subject)).toEqual(STRANDED);
});

it("an instance's events and timers keep their order while it waits for a worker that can run its machine version", async () => {
  const first = createMemoryEngine(BEFORE);
  const shared = { clock: first.clock, database: first.database };
  await first.publish("in", waitFor("early"), waitFor("late"));
  await first.runUntilQuiet();
  const holding = createMemoryEngine(AFTER, shared);
  await holding.publish("in", waitFor("early"));
  first.clock.advance(WAIT_MS);
  await holding.publish("in", waitFor("late"));
  await holding.advance(20_000);

  const order: string[] = [];
  const onResult = ({ work }: BatchResult) => {
    if (work.kind !== "effect-result") order.push(`${laneOf(work).subject} ${work.kind}`);
  };
  await createMemoryEngine(BEFORE, { ...shared, onResult }).runUntilQuiet();
  const of = (subject: string) => order.filter((entry) => entry.startsWith(subject));
  expect(of("early")).toEqual(["early delivery", "early timer"]);
  expect(of("late")).toEqual(["late timer", "late delivery"]);
});

it("the one-shot runner reads all due timers, not only the first page", async () => {
  const time = manualClock();
  const options = { clock: simulatedClock(time), database: createMemoryDatabase({ clock: time }) };
  const first = createMemoryEngine(BEFORE, options);
  const many = Array.from({ length: 501 }, (_subject, n) => waitFor(`old-${n}`));
  await first.publish("in", ...many);
  await first.runUntilQuiet();
  time.advance(1);
  const second = createMemoryEngine(AFTER, options);
  await second.publish("in", waitFor("new"));
  await second.runUntilQuiet();
  await second.advance(WAIT_MS);
  expect((await second.findInstance("waiter", "new"))?.status).toBe("done");
});
