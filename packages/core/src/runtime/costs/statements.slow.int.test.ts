import { randomUUID } from "node:crypto";
import { setImmediate } from "node:timers/promises";
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from "vitest";
import { handingStartsOver } from "../../client/local-worker.ts";
import { notifiedSettling } from "../../client/notified-settling.ts";
import { createStoreClient } from "../../client/store-client.ts";
import { createEnvelope } from "../../envelope/create-envelope.ts";
import { createFeedRunner, type FeedRunner } from "../../feeds/feed-runner.ts";
import { silentLogger } from "../../kernel/logger.ts";
import type { HandOver } from "../../ports/hand-over.ts";
import { defineProject } from "../../projects/define-project.ts";
import { defineSaga } from "../../sagas/define-saga.ts";
import { clientOn } from "../../stores/postgres/client/postgres-client.ts";
import { postgresClientStore } from "../../stores/postgres/client/postgres-client-store.ts";
import { type EnginePools, openEnginePools } from "../../stores/postgres/engine-pools.ts";
import { publishEvents } from "../../stores/postgres/outbox/publish-events.ts";
import { postgresEngineStores } from "../../stores/postgres/postgres-engine-stores.ts";
import { registerProject } from "../../stores/postgres/projects/register-project.ts";
import { fromPg, fromPgPool } from "../../stores/postgres/sql.ts";
import {
  type CountingPool,
  type Exchange,
  makeCountingPool,
} from "../../testing/fixtures/postgres/counting-pool.ts";
import { type CountingSql, countingSql } from "../../testing/fixtures/postgres/counting-sql.ts";
import {
  createTestDatabase,
  type TestDatabase,
} from "../../testing/fixtures/postgres/test-database.ts";
import { promptFeedStores } from "../../testing/fixtures/stores/prompt-feed-stores.ts";
import { createEngineWith } from "../engine.ts";
import { createOnceRunner, type OnceRunner } from "../single-runs/run-once.ts";

const SUBJECTS = 100;

const saga = defineSaga("fulfil", { startEvent: "START" })
  .step("reserve", { invoke: "reserve", compensate: "release" })
  .step("charge", { invoke: "charge", compensate: "refund" })
  .step("ship", { invoke: "ship" });

const project = defineProject({
  name: "counted",
  topics: ["commands", { name: "events", onUnknown: "ignore" }],
  routes: [
    { topic: "commands", type: "xsm.fulfil.START", machine: "fulfil" },
    { topic: "commands", type: "add", machine: "counter", event: "ADD" },
  ],
  relays: [{ name: "copy", topic: "events", types: ["counted"], publish: async () => undefined }],
  feeds: [{ name: "told", topic: "events", sink: async () => undefined }],
  machines: [
    {
      chart: saga.build(),
      logic: {
        ...saga.logic(),
        services: Object.fromEntries(
          ["reserve", "release", "charge", "refund", "ship"].map((name) => [
            name,
            async () => ({ name }),
          ]),
        ),
      },
    },
    {
      chart: {
        id: "counter",
        initial: "open",
        states: { open: { on: { ADD: { target: "open", meta: { publish: "counted" } } } } },
      },
      logic: {},
    },
  ],
});

let database: TestDatabase;
let pools: EnginePools;
let counting: readonly CountingPool[];
let runner: OnceRunner;
let feeds: FeedRunner;
let feedSql: CountingSql;

beforeAll(async () => {
  database = await createTestDatabase();
  const charts = await registerProject(fromPgPool(database.pool), project);
  pools = openEnginePools(database.url, () => undefined);
  const [work, relaxed] = [makeCountingPool(pools.work), makeCountingPool(pools.relaxed)];
  counting = [work, relaxed];
  const stores = postgresEngineStores({
    pools: { ...pools, work: work.pool, relaxed: relaxed.pool },
    connectionString: database.url,
    project: project.name,
    workerId: `test:${randomUUID()}`,
    leaseMs: 60_000,
    effectLeaseMs: 60_000,
    logger: silentLogger,
  });
  await stores.workers.register({ host: "test", pid: 1, version: "test", machines: [] });
  feedSql = countingSql(fromPgPool(pools.feeds, { prepared: true }));
  feeds = createFeedRunner({
    project,
    keys: undefined,
    logger: silentLogger,
    stores: promptFeedStores(feedSql.sql, {
      project: project.name,
      workerId: "feeder",
      workerLeaseMs: 60_000,
    }),
  });
  runner = createOnceRunner({
    project,
    charts,
    stores,
    keys: undefined,
    logger: silentLogger,
    concurrency: SUBJECTS,
  });
});
afterAll(async () => {
  await pools.close();
  await database.drop();
});

/** Publish one envelope per subject, run all resulting work, and return the round trips that it took. */
async function roundTripsOf(
  type: string,
  prefix: string,
  subjects = SUBJECTS,
): Promise<readonly Exchange[]> {
  const envelopes = Array.from({ length: subjects }, (_subject, at) =>
    createEnvelope({ type, source: "/test", subject: `${prefix}-${at}`, data: {} }),
  );
  const publication = { topic: "commands", envelopes, direction: "received" as const };
  await publishEvents(fromPg(database.pool), publication);
  for (const pool of counting) pool.take();
  await runner.runUntilQuiet();
  return counting.flatMap((pool) => pool.take());
}

const commitsOf = async (type: string, prefix: string) =>
  (await roundTripsOf(type, prefix)).filter((statements) => statements.includes("write history"));

describe("committing the steps of many subjects together", () => {
  it("takes one transaction in one round trip, with one statement per row type", async () => {
    expect(await commitsOf("add", "new")).toEqual([
      [
        ...[
          "end deliveries",
          "write receipts",
          "create instances",
          "check key tags",
          "write history",
          "write events",
        ],
        "count work",
      ],
    ]);
    expect(await commitsOf("add", "new")).toEqual([
      [
        ...["end deliveries", "write receipts", "move instances", "write history", "write events"],
        "count work",
      ],
    ]);
  });

  it("takes 24 statements in 4 transactions for 100 sagas of three steps", async () => {
    const step = ["end service calls", "move instances", "write history", "write events"];
    const start = [
      "end deliveries",
      "write receipts",
      "create instances",
      "check key tags",
      "write history",
    ];
    expect(await commitsOf("xsm.fulfil.START", "saga")).toEqual([
      [...start, "write service calls", "count work"],
      [...step, "write service calls", "count work"],
      [...step, "write service calls", "count work"],
      [...step, "count work"],
    ]);
  });
});

/** Statements whose number depends on timing: change notifications, discarding cached plans, and a periodic check. */
const TIMING_DEPENDENT = ["announce changes", "DISCARD PLANS", "find what holds back vacuum"];
/** Statements that every round sends, to balance shards and poll for work. */
const POLLS = [
  "read gates",
  ...["BEGIN", "record heartbeat", "renew shards", "find dead workers", "count workers", "COMMIT"],
  ...["find next scheduled event", "read deliveries", "read due timers", "find due replay jobs"],
  ...["claim commands", "list due service calls", "claim service calls", "claim abandoned calls"],
];

/** Count the round trips of each kind. */
function tally(exchanges: readonly Exchange[]): Readonly<Record<string, number>> {
  const counts: Record<string, number> = {};
  for (const exchange of exchanges) {
    const name = exchange.join(", ");
    if (!TIMING_DEPENDENT.includes(name)) counts[name] = (counts[name] ?? 0) + 1;
  }
  return counts;
}

const polls = (rounds: number) => Object.fromEntries(POLLS.map((name) => [name, rounds]));

describe("the number of database round trips", () => {
  it("is one read, one claim and one commit for a batch of 100 steps, plus one claim and one commit to relay their events", async () => {
    await roundTripsOf("add", "gate");
    expect(tally(await roundTripsOf("add", "gate"))).toEqual({
      ...polls(3), // one round for the steps, one for the relay, and one idle
      "load instances, load receipts": 1,
      "end deliveries, write receipts, move instances, write history, write events, count work": 1,
      "end deliveries, count work": 1,
      "hold deliveries": 2,
    });
  });

  it("is one read and one commit per saga step for a batch of 100 sagas, with no extra claim for their service calls", async () => {
    const step = "end service calls, move instances, write history, write events";
    const start = "end deliveries, write receipts, create instances, check key tags, write history";
    expect(tally(await roundTripsOf("xsm.fulfil.START", "gate-saga"))).toEqual({
      ...polls(2),
      "load instances, load receipts": 1,
      [`${start}, write service calls, count work`]: 1,
      "load instances": 3,
      [`${step}, write service calls, count work`]: 2,
      [`${step}, count work`]: 1,
      "hold deliveries": 1,
    });
  });

  it("is the same for a feed with a backlog of 1 or 100 events", async () => {
    const cycle = async (events: number) => {
      await roundTripsOf("add", "gate-feed", events);
      feedSql.take();
      expect(await feeds.runOnce()).toMatchObject([{ result: { delivered: events, batches: 1 } }]);
      const { "number events: a transaction": numbered, ...others } = tally(feedSql.take());
      expect(numbered).toBeGreaterThan(0);
      return others;
    };
    await roundTripsOf("add", "gate-feed", 1);
    await feeds.runOnce(); // delivers earlier events and creates the feed's cursor
    const asked = {
      "acquire a feed's lease": 1,
      "read feed cursor": 1,
      "read feed": 2,
      "move feed cursor": 1,
      "release a feed's lease": 1,
    };
    expect(await cycle(1)).toEqual(asked);
    expect(await cycle(SUBJECTS)).toEqual(asked);
  });
});

/** The number of rows in each table. Tables are listed from the catalog, so that a new one is counted too. */
async function countRows({ pool }: TestDatabase): Promise<ReadonlyMap<string, number>> {
  const tables = await pool.query<{ name: string }>(
    `SELECT relname AS name FROM pg_class
     WHERE relnamespace = 'sagascope'::regnamespace AND relkind IN ('r', 'p') AND NOT relispartition`,
  );
  const counts = tables.rows.map(
    ({ name }) => `SELECT '${name}' AS name, count(*)::int FROM sagascope."${name}"`,
  );
  const { rows } = await pool.query<{ name: string; count: number }>(counts.join(" UNION ALL "));
  return new Map(rows.map(({ name, count }) => [name, count]));
}

async function rowsAdded(
  to: TestDatabase,
  before: ReadonlyMap<string, number>,
): Promise<Readonly<Record<string, number>>> {
  const added = [...(await countRows(to))]
    .map(([table, count]) => [table, count - (before.get(table) ?? 0)] as const)
    .filter(([, count]) => count !== 0);
  return Object.fromEntries(added);
}

/**
 * Start a worker's engine and a client that hands its starts over. Time stands still and no notification arrives, so
 * nothing polls and no hand-over expires. The database is separate, because `runner` holds the shards of the other.
 */
async function startWorkerWithClient() {
  const own = await createTestDatabase();
  const charts = await registerProject(fromPgPool(own.pool), project);
  vi.useFakeTimers({
    toFake: ["setTimeout", "clearTimeout", "setInterval", "clearInterval", "performance"],
  });
  const ownPools = openEnginePools(own.url, () => undefined);
  const [work, relaxed] = [makeCountingPool(ownPools.work), makeCountingPool(ownPools.relaxed)];
  const stores = postgresEngineStores({
    pools: { ...ownPools, work: work.pool, relaxed: relaxed.pool },
    connectionString: own.url,
    project: project.name,
    workerId: "local",
    leaseMs: 600_000,
    effectLeaseMs: 600_000,
    logger: silentLogger,
  });
  const listen = async () => ({ close: async () => undefined });
  const handOver: HandOver = { databaseUrl: own.url, listeners: new Set() };
  const engine = createEngineWith(handOver, {
    project: { ...project, feeds: [] },
    charts,
    stores: { ...stores, wakeUps: { listen } },
    keys: undefined,
    logger: silentLogger,
    host: "test",
    pid: 1,
    version: "test",
  });
  const application = makeCountingPool(own.pool);
  const store = postgresClientStore(fromPg(application.pool));
  const client = createStoreClient(
    handingStartsOver(store, () => handOver.takeStart),
    notifiedSettling(store, listen, handOver),
  );
  onTestFinished(async () => {
    vi.useRealTimers();
    await Promise.all([client.close(), engine.stop()]);
    await ownPools.close();
    await own.drop();
  });
  await engine.start();
  const isQuerying = () =>
    [ownPools.work, ownPools.relaxed].some(
      (pool) => pool.idleCount < pool.totalCount + pool.waitingCount,
    );
  const takeRoundTrips = async () => {
    do await setImmediate();
    while (isQuerying());
    return { client: application.take(), worker: tally([...work.take(), ...relaxed.take()]) };
  };
  return { own, client, takeRoundTrips };
}

const SAGA_ROWS = {
  event: 5,
  feed_pending: 4,
  inbox: 1,
  instance: 1,
  history: 4,
  effect: 3,
  work_entry: 4,
};

describe("one saga of three steps, from the client's start to its result", () => {
  it("takes one statement to start and 24 in 4 commits to run, and adds 18 rows plus 4 for a feed", async () => {
    const application = makeCountingPool(database.pool);
    const client = clientOn(fromPg(application.pool), async () => ({
      close: async () => undefined,
    }));
    const run = async (subject: string) => {
      await client.start("fulfil", subject, {});
      await runner.runOnce();
      await client.result("fulfil", subject);
      // Whether the start's notification is a separate statement depends on timing.
      const requests = application.take().filter(([name]) => !name?.includes("pg_notify"));
      return { client: requests, worker: tally(counting.flatMap((pool) => pool.take())) };
    };
    await run("warm-up"); // leases the shards and fills the caches
    const before = await countRows(database);
    const roundTrips = await run("alone");

    const step = "end service calls, move instances, write history, write events";
    const start = "end deliveries, write receipts, create instances, check key tags, write history";
    expect({ ...roundTrips, rows: await rowsAdded(database, before) }).toEqual({
      // The test database stores even the shortest result as a reference.
      client: [["publish events"], ["read instances"], ["read results"]],
      worker: {
        ...polls(1),
        "hold deliveries": 1,
        "load instances, load receipts": 1,
        "load instances": 3, // a single run has no instance cache
        [`${start}, write service calls, count work`]: 1,
        [`${step}, write service calls, count work`]: 2,
        [`${step}, count work`]: 1,
      },
      rows: SAGA_ROWS,
    });
  });

  it("takes only the worker's 24 statements in 4 commits if the start is handed over, and adds the same rows", async () => {
    const { own, client, takeRoundTrips } = await startWorkerWithClient();
    const run = async (subject: string) => {
      await client.start("fulfil", subject, {});
      await client.result("fulfil", subject);
      return takeRoundTrips();
    };
    await run("warm-up");
    const before = await countRows(own);
    const roundTrips = await run("alone");

    const step = "end service calls, move instances, write history, write events";
    expect({ ...roundTrips, rows: await rowsAdded(own, before) }).toEqual({
      client: [],
      worker: {
        "write receipts, create instances, check key tags, lock starts, write starts, write service calls, count work": 1,
        [`${step}, write service calls, count work`]: 2,
        [`${step}, count work`]: 1,
      },
      rows: SAGA_ROWS,
    });
  });
});
