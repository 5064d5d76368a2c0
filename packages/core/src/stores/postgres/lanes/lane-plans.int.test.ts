import type { Pool } from "pg";
import { afterAll, beforeAll, describe, expect, it, vi } from "vitest";
import { createEnvelope } from "../../../envelope/create-envelope.ts";
import type { DeliveryRequest } from "../../../ports/engine-store.ts";
import type { ShardFence } from "../../../ports/step-commit.ts";
import {
  createTestDatabase,
  type TestDatabase,
} from "../../../testing/fixtures/postgres/test-database.ts";
import {
  CONTRACT_LEASE_MS,
  CONTRACT_PROJECT,
} from "../../../testing/fixtures/stores/contract-stores.ts";
import { PLANS_BY_KEY } from "../engine-pools.ts";
import { publishEvents } from "../outbox/publish-events.ts";
import { registerProject } from "../projects/register-project.ts";
import { fromPgPool, type SqlSession } from "../sql.ts";
import { postgresWorkerStore } from "../workers/postgres-worker-store.ts";
import { createDeliveryFloor } from "./delivery-floor.ts";
import { loadWork } from "./load-work.ts";
import { readDeliveries } from "./read-deliveries.ts";

const OWNER = { project: CONTRACT_PROJECT.name, workerId: "w" };
/** The last subject in every index that is ordered by subject. */
const SUBJECT = "order-999";
const EACH = "FROM generate_series(1, 5000) n";
/** No read needs more than four lookups by key, of three buffers each. A scan of the smallest index takes more than 20. */
const BUFFERS_MAX = 16;

const FILL = `
  INSERT INTO sagascope.instance (machine_id, subject, project, chart_id, revision, status, phase, states, snapshot, correlation_id)
  SELECT machine_id, 'order-' || n, project, chart_id, 1, 'active', 'running', '{}', '{}', 'c'
  ${EACH}, sagascope.machine WHERE machine_id = 'order';
  INSERT INTO sagascope.event (id, source, type, subject, topic, correlation_id, direction, envelope)
  SELECT 'e-' || n, '/shop', 'paid', 'order-' || n, 'events', 'c', 'published', '{}' ${EACH};
  INSERT INTO sagascope.inbox (scope, key, fingerprint, receipt) SELECT 'order-' || n, 'e', 'f', '{}' ${EACH}`;

describe("a worker's reads that were planned while the analysed tables were empty", () => {
  let database: TestDatabase;
  let session: Pool;
  let sql: SqlSession;
  let shards: readonly ShardFence[];

  const read = async (request: Partial<DeliveryRequest>) => {
    const reader = { ...OWNER, sql, relaxed: sql, floor: createDeliveryFloor() };
    const found = await readDeliveries(reader, { shards, exceptIds: [], limit: 10, ...request });
    return found.map(({ subject, instance }) => (request.claimWith ? instance : { subject }));
  };
  const load = async (bytesMax?: number) => {
    const [key, receipt] = [
      { machineId: "order", subject: SUBJECT },
      { scope: SUBJECT, key: "e" },
    ];
    const loaded = await loadWork(sql, [key, { ...key, subject: "order-2" }], [receipt], {
      bytesMax,
    });
    return loaded.receipt(receipt) ? [loaded.instance(key)] : [];
  };
  const READS: readonly (readonly [what: string, read: () => Promise<unknown>])[] = [
    ["a delivery", () => read({})],
    ["a claimed delivery", () => read({ claimWith: [] })],
    ["a claimed delivery beside others in flight", () => read({ claimWith: [], exceptIds: ["0"] })],
    ["an instance and its receipt", () => load()],
    ["an instance within a size limit", () => load(1_000)],
  ];

  beforeAll(async () => {
    database = await createTestDatabase();
    const pool = fromPgPool(database.pool);
    await registerProject(pool, CONTRACT_PROJECT);
    const workers = postgresWorkerStore(pool, { ...OWNER, leaseMs: CONTRACT_LEASE_MS });
    await workers.register({ host: "h", pid: 1, version: "1", machines: [] });
    ({ shards } = await workers.balance({ release: [] }));

    // Stop the clock of `keepPlansFresh`, so that the session keeps its first plans.
    vi.spyOn(performance, "now").mockReturnValue(0);
    session = database.openPool(1);
    sql = fromPgPool(session, { prepared: true });
    await session.query("VACUUM ANALYZE");
    for (const [name, value] of Object.entries({ ...PLANS_BY_KEY, jit: "off" }))
      await session.query(`SET ${name} = ${value}`);
    for (const [, plan] of READS) await plan();
    await session.query(FILL);
    const envelopes = [createEnvelope({ type: "order.place", subject: SUBJECT })];
    await publishEvents(sql, { topic: "commands", envelopes, direction: "received" });
  });
  afterAll(async () => {
    vi.restoreAllMocks();
    await database.drop();
  });

  /** Counts buffers, because a scan of a whole index for a column other than its first reports only the entries that match. */
  async function buffersRead(): Promise<number[]> {
    await session.query("SELECT pg_stat_force_next_flush()");
    const { rows } = await session.query<{ read: string }>(
      `SELECT sum(heap_blks_hit + heap_blks_read + idx_blks_hit + idx_blks_read) AS read
       FROM pg_statio_user_tables, coalesce(pg_partition_root(relid), relid::regclass) AS root
       WHERE root::text IN ('sagascope.event', 'sagascope.inbox', 'sagascope.instance') GROUP BY root ORDER BY root::text`,
    );
    return rows.map((row) => Number(row.read));
  }

  it.each(READS)("find %s without scanning events, receipts or instances", async (_what, find) => {
    const before = await buffersRead();
    expect(await find()).toMatchObject([{ subject: SUBJECT }]);
    const buffers = (await buffersRead()).map((count, at) => count - (before[at] ?? 0));
    expect(Math.max(...buffers), `${buffers} buffers`).toBeLessThan(BUFFERS_MAX);
  });
});
