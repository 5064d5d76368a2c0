import { countStatuses } from "@sagascope/core/internal";
import { createTestDatabase, type TestDatabase } from "@sagascope/core/internal/testing";
import { fromPgPool } from "@sagascope/core/postgres";
import { makePrisma, type PrismaClient } from "@sagascope/database";
import type pg from "pg";
import { afterAll, beforeAll, describe, expect, it, vi } from "vitest";
import { readMetricFacts } from "../apps/web/src/server/metrics/read-metric-facts.ts";
import { listIncidents } from "../apps/web/src/server/reads/incidents/list-incidents.ts";
import { listFacets } from "../apps/web/src/server/reads/instances/list-facets.ts";
import { listInstances } from "../apps/web/src/server/reads/instances/list-instances.ts";

/** The oldest instances failed, the next completed, and the newest are asleep. */
const [FAILED, COMPLETED, ASLEEP] = [21_000, 20_000, 21_000];
const PAGE = { cursor: undefined, limit: 50 };
const CHART = { id: "order", initial: "asleep", states: { asleep: { on: { WAKE: "asleep" } } } };

let database: TestDatabase;
/** One connection, so that its statistics can be flushed. */
let pool: pg.Pool;
let prisma: PrismaClient;

const insertInstances = (name: string, count: number, daysAgo: number, place: string) => `
  INSERT INTO sagascope.instance (machine_id, subject, project, chart_id, revision, status, phase, states, snapshot, correlation_id, started_at)
  SELECT 'order', '${name}-' || n, 'shop', v.id, 1, ${place}, '{}', 'c', now() - interval '${daysAgo} days' + n * interval '1 s'
  FROM generate_series(1, ${count}) n, sagascope.machine_version v;`;

beforeAll(async () => {
  database = await createTestDatabase();
  pool = database.openPool(1);
  await pool.query(`SET jit = off;
    INSERT INTO sagascope.machine_version (project, machine_id, version, structure_hash, content_hash, chart)
    VALUES ('shop', 'order', '1', 's', 'growth', '${JSON.stringify(CHART)}');
    INSERT INTO sagascope.machine (machine_id, project, chart_id) SELECT 'order', 'shop', id FROM sagascope.machine_version;
    ${insertInstances("failed", FAILED, 30, "'done', 'compensated', '{failed}'")}
    ${insertInstances("completed", COMPLETED, 20, "'done', 'completed', '{completed}'")}
    ${insertInstances("asleep", ASLEEP, 10, "'active', 'running', '{asleep}'")}
    UPDATE sagascope.saga_failure SET fingerprint = 'declined', step = 'charge', reason = 'error', error = 'card declined';
    TRUNCATE sagascope.left_effect_change;
    INSERT INTO sagascope.timer (machine_id, subject, ref, project, shard, revision, event, label, state, cause_event_id, cause_depth, due_at)
    SELECT 'order', subject, 'after', 'shop', 0, 1, 'after', 'after', 'asleep', 'e', 0, now() + interval '1 year'
    FROM sagascope.instance WHERE status = 'active'`);
  await pool.query("VACUUM ANALYZE");
  prisma = makePrisma(pool);
}, 300_000);
afterAll(() => database.drop());

/** The rows and index entries of these tables that `read` reads, over all its statements. */
async function rowsRead(tables: readonly string[], read: () => Promise<unknown>): Promise<number> {
  const soFar = async () => {
    await pool.query("SELECT pg_stat_force_next_flush()");
    const { rows } = await pool.query(
      `SELECT sum(seq_tup_read + (SELECT sum(idx_tup_read) FROM pg_stat_user_indexes i WHERE i.relid = t.relid)) AS n
       FROM pg_stat_user_tables t WHERE relname = ANY ($1)`,
      [tables],
    );
    return Number(rows[0].n);
  };
  const before = await soFar();
  await read();
  return (await soFar()) - before;
}

describe("reads among many sleeping and finished sagas", () => {
  it("list a large, old group of failures by reading the group and a fixed number of other rows", async () => {
    const filter = { failure: "declined" };
    const read = await rowsRead(["instance"], async () => {
      const { rows, count, nextCursor } = await listInstances(prisma, filter, PAGE);
      expect([rows[0]?.subject, rows.length, count]).toEqual([`failed-${FAILED}`, 50, 10_000]);
      expect(nextCursor?.subject).toBe(`failed-${FAILED - 49}`);
    });
    expect(read).toBeLessThan(FAILED + 21_000);
  });

  it("page through that group without reading all of it", async () => {
    const filter = { failure: "declined" };
    const { nextCursor: cursor } = await listInstances(prisma, filter, PAGE);
    const read = await rowsRead(["instance"], async () => {
      const { rows } = await listInstances(prisma, filter, { ...PAGE, cursor, counted: false });
      expect([rows[0]?.subject, rows.length]).toEqual([`failed-${FAILED - 50}`, 50]);
    });
    expect(read).toBeLessThan(11_000);
  });

  it("count that group from a sample", async () => {
    const read = await rowsRead(["instance"], async () => {
      const { statuses } = await listFacets(prisma, { failure: "declined" });
      expect(statuses).toContainEqual({ value: "done", count: 10_000, atLeast: true });
    });
    expect(read).toBeLessThan(FAILED + ASLEEP + COMPLETED + 11_000);
  });

  it("list the incidents without reading the sagas of a group", async () => {
    const read = await rowsRead(["instance"], async () => {
      const { quiet } = await listIncidents({ prisma, pool }, undefined, new Date());
      expect(quiet).toMatchObject([{ error: "card declined", parts: [{ count: FAILED }] }]);
    });
    expect(read).toBeLessThan(100);
  });

  it("list held instances without reading those of versions that no worker lacks", async () => {
    const read = await rowsRead(["instance"], () => listInstances(prisma, { is: "held" }, PAGE));
    expect(read).toBeLessThan(100);
  });

  it("count statuses without reading the timers of sleeping sagas", async () => {
    const read = await rowsRead(["timer"], async () => {
      const counts = await countStatuses(fromPgPool(pool));
      expect(counts).toMatchObject([{ status: "active", count: ASLEEP }]);
    });
    expect(read).toBeLessThan(100);
  });

  it("list overdue instances without reading those that are within their time budget", async () => {
    await pool.query("UPDATE sagascope.machine_version SET time_budget_ms = 20 * 86400000::bigint");
    const read = await rowsRead(["instance"], () => listInstances(prisma, { is: "overdue" }, PAGE));
    await pool.query("UPDATE sagascope.machine_version SET time_budget_ms = NULL");
    expect(read).toBeLessThan(100);
  });

  it("scrape metrics again without reading sleeping sagas", async () => {
    const scrape = async () => {
      const { statuses } = await readMetricFacts(fromPgPool(pool));
      expect(statuses).toMatchObject([{ status: "active", count: ASLEEP }]);
    };
    const clock = vi.spyOn(performance, "now").mockReturnValue(performance.now());
    await scrape();
    expect(await rowsRead(["instance", "timer"], scrape)).toBeLessThan(100);

    await pool.query(
      "UPDATE sagascope.timer SET due_at = now() - interval '1 hour' WHERE subject = 'asleep-1'",
    );
    clock.mockReturnValue(performance.now() + 60_000);
    await scrape();
    clock.mockRestore();
    await expect
      .poll(async () => (await readMetricFacts(fromPgPool(pool))).statuses, { timeout: 60_000 })
      .toContainEqual(expect.objectContaining({ status: "overdue", count: 1 }));
  });
});
