import { EventEmitter, once } from "node:events";
import { afterAll, beforeAll, expect, it } from "vitest";
import { WAITING_MAX } from "../../effects/call-backlog.ts";
import { createEnvelope } from "../../envelope/create-envelope.ts";
import { defineProject } from "../../projects/define-project.ts";
import { publishEvents } from "../../stores/postgres/outbox/publish-events.ts";
import { fromPg } from "../../stores/postgres/sql.ts";
import {
  createTestDatabase,
  type TestDatabase,
} from "../../testing/fixtures/postgres/test-database.ts";
import { eventually, startTestEngine } from "../../testing/fixtures/postgres/test-engine.ts";

const CONCURRENCY = 50;
const CALLS = WAITING_MAX + 1_000;
const PATIENCE_MS = 120_000;

const gate = new EventEmitter();
const opened = once(gate, "open");
const calls: string[] = [];
const project = defineProject({
  name: "slow",
  topics: ["commands", "events"],
  routes: [{ topic: "commands", type: "go", machine: "order", event: "GO" }],
  machines: [
    {
      chart: {
        id: "order",
        initial: "idle",
        states: {
          idle: { on: { GO: "paying" } },
          paying: { invoke: { src: "pay", onDone: "paid" } },
          paid: { type: "final" },
        },
      },
      logic: {
        services: {
          pay: async ({ subject, attempt }) => {
            calls.push(`${subject} attempt ${attempt}`);
            await opened;
            return null;
          },
        },
      },
    },
  ],
});

let database: TestDatabase;
beforeAll(async () => {
  database = await createTestDatabase();
});
afterAll(() => database.drop());

const count = async (rows: string): Promise<number> =>
  (await database.pool.query(`SELECT count(*)::int AS n FROM sagascope.${rows}`)).rows[0].n;

it("a worker leaves service calls in the store when its in-memory queue is full, and runs each call once as capacity frees up", async () => {
  const subjects = Array.from({ length: CALLS }, (_, n) => `o-${n}`);
  const envelopes = subjects.map((subject) => createEnvelope({ type: "go", subject }));
  // `claimMs` is longer than the test, so polling alone would never claim the backlog.
  const engine = await startTestEngine(database, project, {
    effectConcurrency: CONCURRENCY,
    leaseMs: PATIENCE_MS,
    timings: { claimMs: 10 * PATIENCE_MS, effectLeaseMs: PATIENCE_MS },
  });
  try {
    await publishEvents(fromPg(database.pool), {
      topic: "commands",
      envelopes,
      direction: "received",
    });
    const isBounded = async () =>
      (await count("effect")) === CALLS &&
      (await count("effect WHERE leased_by IS NOT NULL")) <= WAITING_MAX + CONCURRENCY;
    await eventually("the backlog to be released", isBounded, PATIENCE_MS);
    gate.emit("open");
    const isDone = async () => (await count("instance WHERE status = 'done'")) === CALLS;
    await eventually("all instances to end", isDone, PATIENCE_MS);
  } finally {
    gate.emit("open");
    await engine.stop();
  }
  expect(calls.sort()).toEqual(subjects.map((subject) => `${subject} attempt 1`).sort());
});
