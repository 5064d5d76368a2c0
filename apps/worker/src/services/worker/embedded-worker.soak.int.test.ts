import process from "node:process";
import {
  createClient,
  createEnvelope,
  defineProject,
  defineSaga,
  type Logger,
  type ProjectDefinition,
  redisStreamsBroker,
  toBroker,
} from "@sagascope/core";
import { createTestDatabase } from "@sagascope/core/internal/testing";
import { fromPgPool, publishEvents } from "@sagascope/core/postgres";
import { expect, it, onTestFinished, vi } from "vitest";
import {
  isServerMissing,
  TEST_REDIS_URL,
} from "../../../../../packages/core/src/testing/fixtures/network/test-servers.ts";
import { runOnce, startWorker } from "../../index.ts";

const WAIT = { timeout: 20_000 };

async function setUp({
  migrated = true,
  charge = async (): Promise<void> => undefined,
  more = {} as Partial<ProjectDefinition>,
} = {}) {
  const database = await createTestDatabase({ migrated });
  const client = createClient({ databaseUrl: database.url });
  onTestFinished(async () => {
    await client.close();
    await database.drop();
  });
  const charges: string[] = [];
  const order = defineSaga("order")
    .step("charge", {
      invoke: async () => {
        charges.push("charged");
        await charge();
        return 1;
      },
    })
    .step("ship", { invoke: async () => 2 })
    .machine();
  const logger = { debug: vi.fn(), info: vi.fn(), warn: vi.fn(), error: vi.fn() } satisfies Logger;
  const project = defineProject({ name: "shop", machines: [order], ...more });
  const options = { databaseUrl: database.url, logger, env: {} };
  const workerSessions = async () =>
    (
      await database.pool.query(
        "SELECT FROM pg_stat_activity WHERE datname = current_database() AND application_name ~ 'worker|wake-ups|migrate'",
      )
    ).rowCount;
  const publish = (id: string) =>
    publishEvents(fromPgPool(database.pool), {
      topic: "audit",
      direction: "published",
      envelopes: [createEnvelope({ id, type: "noted", source: "test", subject: "a" })],
    });
  return { database, client, order, project, options, charges, logger, workerSessions, publish };
}

it("startWorker migrates the database and runs a saga, adds no signal handlers, and closes its connections when stopped", async () => {
  const { client, order, project, options, workerSessions } = await setUp({ migrated: false });
  const handlers = () => process.eventNames().map((name) => [name, process.listenerCount(name)]);
  const before = handlers();
  const worker = await startWorker(project, options);
  onTestFinished(worker.stop);
  expect(worker.status()).toBe("ok");
  await client.start(order, "o-1");
  expect(await client.result(order, "o-1")).toEqual({ charge: 1, ship: 2 });
  expect(handlers()).toEqual(before);

  await Promise.all([worker.stop(), worker.stop(), worker.stopped]);
  expect(worker.status()).toBe("stopped");
  await expect.poll(workerSessions, WAIT).toBe(0);
});

it("startWorker and runOnce with migrate: false name the missing migration, and write nothing", async () => {
  const { database, project, options } = await setUp({ migrated: false });
  for (const run of [startWorker, runOnce]) {
    await expect(run(project, { ...options, migrate: false })).rejects.toMatchObject({
      code: "NOT_MIGRATED",
      message: expect.stringMatching(/first_tables' and \d+ more: run 'sagascope migrate'/),
    });
  }
  const { rows } = await database.pool.query("SELECT to_regnamespace('sagascope') AS schema");
  expect(rows).toEqual([{ schema: null }]);
});

it("startWorker and runOnce name an invalid option in their error, and ignore unrelated environment variables such as PORT", async () => {
  const deadLetterSources = [{ name: "old", url: "redis://127.0.0.1:21499", queue: "dead" }];
  const { project, options, workerSessions } = await setUp({ more: { deadLetterSources } });
  const env = { PORT: "pipe", DATABASE_URL: "mysql://x", SAGASCOPE_DIRECT_DATABASE_URL: "none" };
  await expect(startWorker(project, { ...options, env })).rejects.toThrow(
    "SAGASCOPE_SEAL_KEYS must be set",
  );
  await expect.poll(workerSessions, WAIT).toBe(0);
  await expect(startWorker(project, { databaseUrl: undefined })).rejects.toThrow(
    "databaseUrl is required",
  );
  await expect(startWorker({ default: project } as never, options)).rejects.toThrow(
    "defineProject",
  );
  await expect(
    startWorker(project, { ...options, env: { SAGASCOPE_CALLS_MAX: "x" } }),
  ).rejects.toThrow("SAGASCOPE_CALLS_MAX");
  await expect(runOnce(project, { ...options, timeLimitMs: Number.NaN })).rejects.toThrow(
    "timeLimitMs",
  );
});

it("an embedded worker logs a fatal error and rejects its `stopped` promise with it", async () => {
  const { database, project, options, logger } = await setUp();
  const worker = await startWorker(project, { ...options, migrate: false });
  onTestFinished(worker.stop);
  // Simulate a restore from a backup that lacks the schema.
  await database.pool.query("ALTER SCHEMA sagascope RENAME TO restored");
  await database.pool.query(
    "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE datname = current_database() AND application_name = 'sagascope-worker'",
  );
  await expect(worker.stopped).rejects.toMatchObject({ code: "NOT_MIGRATED" });
  await worker.stop();
  expect(worker.status()).toBe("stopped");
  expect(logger.error).toHaveBeenCalledWith(
    "worker stopped after a fatal error",
    expect.anything(),
  );
});

it("runOnce finishes due sagas, delivers events to feeds and closes its database connections", async () => {
  const delivered: string[] = [];
  const feeds = [
    {
      name: "copy",
      topic: "audit",
      sink: async (batch: readonly { id: string }[]) =>
        void delivered.push(...batch.map(({ id }) => id)),
    },
  ];
  const { client, order, project, options, publish, workerSessions } = await setUp({
    more: { topics: ["events", "audit"], feeds },
  });
  expect(await runOnce(project, options)).toMatchObject({ processed: 0, hasMore: false });
  await client.start(order, "o-1");
  await publish("e-1");
  expect(await runOnce(project, options)).toMatchObject({
    processed: 1,
    steps: 2,
    failedFeeds: [],
    hasMore: false,
  });
  expect(await client.result(order, "o-1")).toEqual({ charge: 1, ship: 2 });
  // Repeat `runOnce`, because another test's open transaction can delay the feed's delivery.
  await expect
    .poll(async () => delivered.length || void (await runOnce(project, options)), WAIT)
    .toBe(1);
  await client.start(order, "o-2");
  expect(await runOnce(project, { ...options, timeLimitMs: 0 })).toMatchObject({
    processed: 1,
    hasMore: true,
  });
  await expect.poll(workerSessions, WAIT).toBe(0);
});

it.each([
  { perMs: 200, timeLimitMs: 60_000, calls: 5, hasMore: false },
  { perMs: 3_600_000, timeLimitMs: 60_000, calls: 2, hasMore: true },
  { perMs: 3_600_000, timeLimitMs: undefined, calls: 2, hasMore: true },
])(
  "runOnce waits for a rate limit to reset only if the wait fits within timeLimitMs: %o",
  async ({ perMs, timeLimitMs, calls, hasMore }) => {
    const { client, order, options, charges } = await setUp();
    const machines = [{ ...order, services: { charge: { rate: { limit: 2, perMs } } } }];
    const project = defineProject({ name: "shop", machines });
    await runOnce(project, options);
    for (let n = 0; n < 5; n += 1) await client.start(order, `o-${n}`);
    expect(await runOnce(project, { ...options, timeLimitMs })).toMatchObject({
      processed: 5,
      hasMore,
    });
    expect(charges).toHaveLength(calls);
  },
);

it("a number above the safe integer range that the client sends reaches a saga step with type number", async () => {
  const sum = defineSaga<{ n: number }>("sum")
    .step("double", { invoke: async ({ context }) => context.input.n + context.input.n })
    .machine();
  const { client, project, options } = await setUp({ more: { machines: [sum] } });
  await runOnce(project, options);
  await client.start(sum, "large", { n: 1e16 });
  await runOnce(project, options);
  expect(await client.result(sum, "large")).toEqual({ double: 2e16 });
});

it("the error logged for a broken idle connection does not include the pg client", async () => {
  const { database, project, options, logger } = await setUp();
  const worker = await startWorker(project, options);
  const breakIdle = async () => {
    await database.pool.query(
      "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE datname = current_database() AND application_name = 'sagascope-worker' AND state = 'idle'",
    );
    return logger.warn.mock.calls.find(
      ([message]) => message === "an idle database connection broke",
    )?.[1].error;
  };
  await expect
    .poll(breakIdle, WAIT)
    .toMatchObject({ message: expect.stringContaining("terminat") });
  const error = await breakIdle();
  await worker.stop();
  expect(error).not.toHaveProperty("client");
});

it("runOnce renews its leases during a slow service call, so a concurrent runOnce does not repeat the call", async () => {
  let finish = (): void => undefined;
  const charge = () =>
    new Promise<void>((resolve) => {
      finish = resolve;
    });
  const { database, client, order, project, options, charges } = await setUp({ charge });
  await runOnce(project, options);
  await client.start(order, "o-1");
  const slow = runOnce(project, { ...options, env: { SAGASCOPE_HEARTBEAT_MS: "50" } });
  await expect.poll(() => charges.length, WAIT).toBe(1);
  const leases = async () =>
    (
      await database.pool.query(
        `SELECT (SELECT max(leased_until) FROM sagascope.effect) AS call, (SELECT max(leased_until) FROM sagascope.lane_shard) AS shard`,
      )
    ).rows[0];
  const first = await leases();
  await expect.poll(async () => (await leases()).call > first.call, WAIT).toBe(true);
  await expect.poll(async () => (await leases()).shard > first.shard, WAIT).toBe(true);
  expect(await runOnce(project, options)).toMatchObject({ processed: 0, steps: 0 });
  finish();
  await slow;
  expect(await client.result(order, "o-1")).toEqual({ charge: 1, ship: 2 });
  expect(charges).toHaveLength(1);
});

it.skipIf(await isServerMissing(TEST_REDIS_URL))(
  "a later runOnce reopens the broker that an earlier runOnce closed (needs Redis)",
  async () => {
    const settings = { url: TEST_REDIS_URL, prefix: `embedded-${crypto.randomUUID()}` };
    const broker = redisStreamsBroker(settings);
    const relays = [{ name: "out", topic: "audit", publish: toBroker(broker) }];
    const { project, options, publish } = await setUp({
      more: { topics: ["events", "audit"], relays },
    });
    await runOnce(project, options);
    await publish("e-1");
    await runOnce(project, options);

    const reader = redisStreamsBroker(settings);
    onTestFinished(() => reader.close({ drainMs: 0 }));
    const received = await reader.subscribe("audit").take(1);
    expect(received.map(({ envelope }) => envelope.id)).toEqual(["e-1"]);
  },
);
