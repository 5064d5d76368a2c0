import { expect, it, onTestFinished } from "vitest";
import { defineProject } from "../../../packages/core/src/projects/define-project.ts";
import { serviceLimitsOf } from "../../../packages/core/src/projects/service-limits.ts";
import { sagaBuilder } from "../../../packages/core/src/sagas/saga-builder.ts";
import { createPostgresClient } from "../../../packages/core/src/stores/postgres/client/postgres-client.ts";
import { postgresEffectStore } from "../../../packages/core/src/stores/postgres/effects/postgres-effect-store.ts";
import { fromPgPool } from "../../../packages/core/src/stores/postgres/sql.ts";
import { createTestDatabase } from "../../../packages/core/src/testing/fixtures/postgres/test-database.ts";
import { startTestEngine } from "../../../packages/core/src/testing/fixtures/postgres/test-engine.ts";

const PATIENT = { timeout: 120_000 };
const SUBJECTS = Array.from({ length: 40 }, (_subject, at) => `o-${at}`);
const linesOf = (subject: string) => `${subject}: 5 €. `.padEnd(100_000, "Terms of sale. ");

/** Store a backlog of large starts, whose calls wait until the bank opens. */
async function setUp(step = {}) {
  const bank = { charged: [] as string[], running: 0, runningMax: 0, open: () => {} };
  const opened = new Promise<void>((resolve) => {
    bank.open = resolve;
  });
  const order = sagaBuilder<{ lines: string }>("order")
    .step("charge", {
      ...step,
      timeoutMs: 170_000,
      invoke: async ({ subject, context }) => {
        bank.charged.push(context.input.lines === linesOf(subject) ? subject : "wrong input");
        bank.runningMax = Math.max(bank.runningMax, ++bank.running);
        await opened;
        bank.running -= 1;
      },
    })
    .machine();
  const note = sagaBuilder("note")
    .sleep("wait", { durationMs: 1 })
    .step("send", { invoke: async () => null })
    .forEach("copy", { items: () => [1, 2], invoke: async () => null })
    .machine();
  const project = defineProject({ name: "shop", machines: [order, note] });
  const database = await createTestDatabase();
  const client = createPostgresClient({ databaseUrl: database.url });
  const engines: Awaited<ReturnType<typeof startTestEngine>>[] = [];
  onTestFinished(async () => {
    for (const engine of engines) await engine.stop(0);
    await client.close();
    await database.drop();
  });
  const start = async (inFlightBytesMax: number) => {
    const options = { leaseMs: 300_000, timings: { effectLeaseMs: 300_000 } };
    const engine = await startTestEngine(database, project, {
      ...options,
      limits: { inFlightBytesMax, heldMax: 100 },
    });
    engines.push(engine);
    return engine;
  };
  await (await start(1)).stop();
  for (const subject of SUBJECTS) await client.start(order, subject, { lines: linesOf(subject) });
  const finish = async () => {
    bank.open();
    for (const subject of SUBJECTS) await client.result(order, subject, { timeoutMs: 120_000 });
    expect(bank.charged.toSorted()).toEqual(SUBJECTS.toSorted());
  };
  return { bank, client, project, note, start, finish, pool: database.pool };
}

it(
  "large starts wait in the database while calls use the memory, and small events and calls pass them",
  PATIENT,
  async () => {
    const { bank, client, note, start, finish, pool } = await setUp();
    await start(8_000_000);
    await expect.poll(() => bank.running, PATIENT).toBeGreaterThanOrEqual(7);
    await client.start(note, "n-1");
    await client.result(note, "n-1", { timeoutMs: 120_000 });
    const waiting = await pool.query("SELECT FROM sagascope.delivery WHERE sink = 'order'");
    expect(waiting.rowCount).toBeGreaterThanOrEqual(25);
    await finish();
    expect(bank.runningMax).toBe(7); // a call holds its input twice, and counts three bytes per character
  },
);

it("a worker with less memory than one event needs handles one at a time", PATIENT, async () => {
  const { bank, start, finish } = await setUp();
  await start(1);
  await expect.poll(() => bank.running, PATIENT).toBe(1);
  await finish();
  expect(bank.runningMax).toBe(1);
});

it.for([{}, { limit: { concurrency: 100 } }])(
  "a claim ends with the call that reaches its size (%j)",
  PATIENT,
  async (step) => {
    const { bank, project, start, pool } = await setUp(step);
    const engine = await start(1_000_000_000);
    await expect.poll(() => bank.running, PATIENT).toBe(SUBJECTS.length);
    await engine.stop(0);
    const free = "SELECT FROM sagascope.effect WHERE leased_by IS NULL";
    await expect.poll(async () => (await pool.query(free)).rowCount, PATIENT).toBe(SUBJECTS.length);
    const store = postgresEffectStore(fromPgPool(pool), {
      project: "shop",
      workerId: "next",
      effectLeaseMs: 300_000,
    });
    const shards = Array.from({ length: 64 }, (_shard, at) => at);
    const [limit] = serviceLimitsOf(project.machines);
    const claim = (bytesMax?: number) =>
      limit
        ? store.claimLimited(limit, 100, undefined, bytesMax)
        : store.claimEffects(shards, 100, [], bytesMax);
    expect(await claim(1)).toHaveLength(1);
    expect(await claim(500_000)).toHaveLength(3);
    expect(await claim()).toHaveLength(36);
    expect(await claim(1)).toEqual([]);
  },
);
