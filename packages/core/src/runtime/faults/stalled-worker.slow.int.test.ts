import type pg from "pg";
import { afterEach, beforeEach, expect, it } from "vitest";
import { jsonLogger } from "../../kernel/logger.ts";
import { defineProject } from "../../projects/define-project.ts";
import { openEnginePools } from "../../stores/postgres/engine-pools.ts";
import { registerProject } from "../../stores/postgres/projects/register-project.ts";
import { fromPg, fromPgPool } from "../../stores/postgres/sql.ts";
import { endAbandonedSessions } from "../../stores/postgres/workers/end-abandoned-sessions.ts";
import { listStalledWork } from "../../stores/postgres/workers/list-stalled-work.ts";
import { listWorkers } from "../../stores/postgres/workers/list-workers.ts";
import { startFaultProxy } from "../../testing/fixtures/network/fault-proxy.ts";
import {
  createTestDatabase,
  type TestDatabase,
} from "../../testing/fixtures/postgres/test-database.ts";
import {
  eventually,
  publish,
  startTestEngine,
  type TestEngineOptions,
} from "../../testing/fixtures/postgres/test-engine.ts";
import { sized } from "../../testing/fixtures/soak.ts";

const project = defineProject({
  name: "stalls",
  topics: ["in", "events"],
  routes: [{ topic: "in", type: "count", machine: "counter" }],
  machines: [
    {
      chart: { id: "counter", initial: "open", states: { open: { on: { count: "open" } } } },
      logic: {},
    },
  ],
});

let database: TestDatabase;
const cleanups: (() => unknown)[] = [];
beforeEach(async () => {
  database = await createTestDatabase();
  await registerProject(fromPgPool(database.pool), project);
});
afterEach(async () => {
  for (const cleanup of cleanups.splice(0).reverse()) await cleanup();
  await database.drop();
});

const rows = async (text: string) => (await database.pool.query(text)).rows;
const send = (subject = "s-1") => publish(database.pool, "in", "count", subject);
const drained = () =>
  eventually("an empty backlog", async () => (await rows("TABLE sagascope.delivery")).length === 0);

async function start(options: TestEngineOptions = {}, url = database.url) {
  const lines: string[] = [];
  const logger = jsonLogger((line) => lines.push(line));
  const engine = await startTestEngine({ ...database, url }, project, {
    logger,
    leaseMs: 3_000,
    timings: { balanceMs: 100, effectLeaseMs: 3_000 },
    ...options,
  });
  cleanups.push(() => engine.stop(0));
  return {
    ...engine,
    logged: (text: string) => lines.filter((line) => line.includes(text)).length,
  };
}

async function workerConnection(settings = {}) {
  const pools = openEnginePools(database.url, () => undefined, { settings });
  const client = await pools.work.connect();
  cleanups.push(pools.close, () => client.release(true));
  return client;
}

it.each([
  ["a lock timeout", "BEGIN; LOCK sagascope.instance IN SHARE MODE", "COMMIT"],
  [
    "a missing table",
    "ALTER TABLE sagascope.history RENAME TO away",
    "ALTER TABLE sagascope.away RENAME TO history",
  ],
])(
  "a commit that fails because of %s is retried without using up an attempt, and is logged as one database outage",
  async (_what, begin, end) => {
    const engine = await start({ patience: { settings: { lock_timeout: "50ms" } } });
    const admin = await database.pool.connect();
    cleanups.push(() => admin.release(true));
    await admin.query(begin);
    await send();
    await eventually(
      "two failed commits",
      async () => engine.logged("could not be committed") >= 2,
    );
    expect(engine.status()).toBe("database-unavailable");
    expect(await rows("SELECT attempts, errors FROM sagascope.delivery")).toEqual([
      { attempts: 0, errors: [] },
    ]);

    await admin.query(end);
    await drained();
    await eventually("readiness", async () => engine.status() === "ok");
    expect(await rows("SELECT revision FROM sagascope.instance")).toEqual([{ revision: 1 }]);
    expect(["PostgreSQL outage started", "PostgreSQL outage ended"].map(engine.logged)).toEqual([
      1, 1,
    ]);
  },
);

it("another worker takes over the shards of a worker that freezes in the middle of its lease renewal transaction", async () => {
  const show = "SELECT current_setting('idle_in_transaction_session_timeout') AS timeout";
  expect((await (await workerConnection()).query(show)).rows).toEqual([{ timeout: "10s" }]);
  const frozen = await workerConnection(
    sized({ idle_in_transaction_session_timeout: "700ms" }, {}),
  );
  await frozen.query("BEGIN; UPDATE sagascope.lane_shard SET owner = 'frozen'");
  await send();
  await start();
  await drained();
  await expect(frozen.query("COMMIT")).rejects.toThrow();
});

it("endAbandonedSessions terminates a database session that stopped halfway through a commit, but not a healthy one", async () => {
  const [abandoned, healthy] = [await workerConnection(), await workerConnection()];
  const {
    rows: [session],
  } = await abandoned.query("SELECT pg_backend_pid() AS pid");
  await healthy.query("BEGIN");
  const { connection } = abandoned;
  connection.stream.cork();
  connection.parse(
    { name: "", text: "UPDATE sagascope.lane_shard SET owner = 'gone'", types: [] },
    true,
  );
  connection.bind({}, true);
  connection.execute({}, true); // the protocol's Sync message is never sent
  connection.stream.uncork();
  const ended = await eventually(
    "its end",
    async () => (await endAbandonedSessions(fromPg(database.pool), 100))[0],
  );
  expect(ended).toBe(session.pid);
  expect(
    await rows("SELECT FROM sagascope.lane_shard WHERE owner IS NULL FOR UPDATE"),
  ).toHaveLength(64);
  await healthy.query("COMMIT");
});

it("a worker that renews its leases but cannot commit releases its shards, and rejoins later", async () => {
  let gate = Promise.resolve();
  let openGate = () => {};
  const wrapPool = (pool: pg.Pool): pg.Pool =>
    Object.assign(Object.create(pool), {
      query: pool.query.bind(pool),
      connect: () => gate.then(() => pool.connect()),
    });
  const stuck = await start({ wrapPool, stallMs: 500 });
  gate = new Promise((resolve) => {
    openGate = resolve;
  });
  await send();
  await eventually("the stall", async () => stuck.status() === "stalled");
  expect(stuck.logged("releasing its shards")).toBe(1);
  expect(stuck.isLive?.()).toBe(false);
  const stalls = async () =>
    (await listWorkers(fromPg(database.pool))).map(({ stalledOn }) => stalledOn);
  expect(await eventually("its report", async () => (await stalls())[0] ?? undefined)).toMatch(
    /the database|a batch/,
  );

  const other = await start();
  await drained();
  await eventually("the takeover", async () => other.counts().shards === 64);
  openGate();
  await eventually("its share", async () => stuck.counts().shards === 32);
  expect([stuck.isLive?.(), await stalls()]).toEqual([true, [null, null]]);
  expect(await rows("SELECT revision FROM sagascope.instance")).toEqual([{ revision: 1 }]);
});

it("a worker that releases its shards because the database refuses its commits stays live", async () => {
  const engine = await start({ stallMs: 3_000 });
  await rows("ALTER TABLE sagascope.history RENAME TO away");
  await send();
  await eventually("the outage", async () => engine.logged("outage started") > 0);
  await eventually("the stall", async () => engine.status() === "stalled");
  expect(engine.isLive?.()).toBe(true);
  await rows("ALTER TABLE sagascope.away RENAME TO history");
  await drained();
  expect(await rows("SELECT revision FROM sagascope.instance")).toEqual([{ revision: 1 }]);
});

it("a worker can shut down even if the database never responds", async () => {
  const url = new URL(database.url);
  const proxy = await startFaultProxy({ host: url.hostname, port: Number(url.port || 5432) });
  cleanups.push(proxy.close);
  url.host = `127.0.0.1:${proxy.port}`;
  const engine = await start({ patience: { quietMs: 3_600_000, connectMs: 3_600_000 } }, url.href);
  proxy.hang(true);
  await expect(engine.stop(0)).resolves.toBeUndefined();
});

it("due work is reported as stalled unless it is waiting for a retry or its worker is making progress", async () => {
  const engine = await start();
  await send();
  await eventually(
    "recorded progress",
    async () => (await rows("TABLE sagascope.worker"))[0].progressed_at !== null,
  );
  await engine.stop();
  const stalled = () => listStalledWork(fromPg(database.pool));
  for (const subject of ["due", "retrying", "retrying"]) await send(subject);
  expect(await stalled()).toEqual([]);

  await rows(`
    UPDATE sagascope.delivery SET due_at = now() - interval '5 minutes';
    UPDATE sagascope.delivery SET due_at = now() + interval '1 hour'
    WHERE id = (SELECT min(id) FROM sagascope.delivery WHERE subject = 'retrying')`);
  expect(await stalled()).toMatchObject([{ project: "stalls", subjects: 1 }]);
  await rows(
    "UPDATE sagascope.lane_shard SET owner = (SELECT id FROM sagascope.worker), leased_until = 'infinity'",
  );
  expect(await stalled()).toEqual([]);
  await rows("UPDATE sagascope.worker SET progressed_at = now() - interval '2 minutes'");
  expect(await stalled()).toMatchObject([{ subjects: 1 }]);
});
