import type pg from "pg";
import { afterAll, beforeAll, beforeEach, describe, expect, it, onTestFinished, vi } from "vitest";
import type { Purged } from "../../../ports/retention.ts";
import { SAGA_STATES } from "../../../sagas/saga-names.ts";
import {
  createTestDatabase,
  type TestDatabase,
} from "../../../testing/fixtures/postgres/test-database.ts";
import { fromPgPool } from "../sql.ts";
import { previewPurge } from "./preview-purge.ts";
import { purge, purgeSome } from "./purge.ts";

const DAY_MS = 86_400_000;
const POLICY = { events: 30 * DAY_MS, history: 30 * DAY_MS };
/** Stands in for the limit of 100,000 kept rows. */
const KEPT_MAX = 250;
const SLEEPERS = 1_200;
/** With this padding, a batch has about 650 rows. */
const PADDING = `json_build_object('padding', repeat('x', 1300))`;

let database: TestDatabase;
/** One connection, so that its statistics can be flushed. */
let pool: pg.Pool;
const sql = () => fromPgPool(pool);
const numberOf = async (query: string) => Number((await pool.query(query)).rows[0].n);
const count = (rows: string) => numberOf(`SELECT count(*) AS n FROM sagascope.${rows}`);
const sizeOf = (table: string) => numberOf(`SELECT pg_relation_size('sagascope.${table}') AS n`);
const day = (ago: number) => `date_trunc('day', now(), 'UTC') - interval '${ago} days'`;

/** Sagas with one event and one history row each; every `every`th is asleep. */
async function addSagas(daysAgo: number, sagas: number, every: number): Promise<void> {
  const each = `FROM generate_series(1, ${sagas}) n CROSS JOIN LATERAL (
    SELECT CASE WHEN n % ${every} = 0 THEN 'asleep' ELSE 'over' END || '-${daysAgo}-' || n AS subject,
           ${day(daysAgo)} + n * interval '1 s' AS at) s`;
  await pool.query(`
    INSERT INTO sagascope.instance (machine_id, subject, project, chart_id, revision, status, phase, states, snapshot, correlation_id)
    SELECT 'order', subject, 'shop', (SELECT id FROM sagascope.machine_version), 1, 'active', 'running', '{a}', '{}', 'c'
    ${each} WHERE subject LIKE 'asleep%';
    INSERT INTO sagascope.event (topic, id, source, type, subject, correlation_id, direction, envelope, recorded_at)
    SELECT 'events', subject, '/shop', 't', subject, 'c', 'published', ${PADDING}, at ${each};
    INSERT INTO sagascope.history (machine_id, subject, revision, chart_id, cause_kind, cause_id, event, transitions, entered,
      states, phase, snapshot, worker_id, at)
    SELECT 'order', subject, 1, 1, 'event', 'e', 'GO', '[]', '{}', '{}', 'running', ${PADDING}, 'w', at ${each}`);
}

/** Rows of history that statements have read. */
async function historyRead(): Promise<number> {
  await pool.query("SELECT pg_stat_force_next_flush()");
  return numberOf(`SELECT sum(seq_tup_read + idx_tup_fetch) + (
      SELECT sum(idx_scan) FROM pg_stat_user_tables WHERE relname = 'instance') AS n
    FROM pg_stat_user_tables WHERE relname ~ '^history_'`);
}

beforeAll(async () => {
  database = await createTestDatabase();
  pool = database.openPool(1);
  await pool.query(`
    INSERT INTO sagascope.machine_version (project, machine_id, version, structure_hash, content_hash, chart)
    VALUES ('shop', 'order', '1', 's', 'c', '{}')`);
});
afterAll(() => database.drop());

beforeEach(async () => {
  await pool.query(`TRUNCATE sagascope.event, sagascope.history, sagascope.instance CASCADE;
    DELETE FROM sagascope.setting WHERE key LIKE 'sweep.%'`);
  for (const name of ["event_old50", "event_old40", "history_old50", "history_old40"]) {
    const [parent, ago] = name.split("_old");
    await pool.query(`DROP TABLE IF EXISTS sagascope.${name}; DO $$ BEGIN EXECUTE format(
      'CREATE TABLE sagascope.${name} PARTITION OF sagascope.${parent} FOR VALUES FROM (%L) TO (%L)',
      ${day(Number(ago))}, ${day(Number(ago) - 1)}); END $$`);
  }
});

const byName = (purged: readonly Purged[]) =>
  [...purged].sort((one, other) => one.name.localeCompare(other.name));

describe("retention with more sleeping sagas than it can move", () => {
  it("deletes everything else, frees its space, and does what the preview said", async () => {
    await addSagas(50, 3 * SLEEPERS, 3);
    await addSagas(40, 100, 10);
    const sizeBefore = await sizeOf("history_old50");

    const preview = await previewPurge(sql(), POLICY, KEPT_MAX);
    const purged = await purge(sql(), POLICY, undefined, KEPT_MAX);

    const dropped = { kind: "partition", rows: 90, keptFor: { "running instances": 10 } };
    const thinned = {
      kind: "rows",
      rows: 2 * SLEEPERS,
      keptFor: { "running instances": SLEEPERS },
    };
    expect(byName(purged)).toMatchObject([dropped, thinned, dropped, thinned]);
    expect(byName(preview)).toEqual(byName(purged));
    for (const table of ["event", "history"]) {
      expect(await count(`${table} WHERE subject LIKE 'asleep%'`)).toBe(SLEEPERS + 10);
      expect(await count(`${table} WHERE subject LIKE 'over%'`)).toBe(0);
    }
    expect(await count("history_old50")).toBe(SLEEPERS);
    expect(await sizeOf("history_old50")).toBeLessThan(sizeBefore / 2);
    expect(await numberOf("SELECT count(*) AS n FROM pg_class WHERE relname ~ '^compacted'")).toBe(
      0,
    );

    await pool.query("UPDATE sagascope.instance SET status = 'done', phase = 'completed'");
    await purge(sql(), POLICY, undefined, KEPT_MAX);
    expect(await count("partitions_of('history') WHERE name ~ 'old'")).toBe(0);
    expect(await count("history")).toBe(0);
  });

  it.each([
    ["a partition", 50],
    ["the default partition", 45],
  ])("reads a bounded part of %s per run, and then rests for a day", async (_where, daysAgo) => {
    const sagas = 6_000;
    await addSagas(daysAgo, sagas, 1);
    await addSagas(40, 100, 1_000);
    await pool.query(`UPDATE sagascope.instance SET status = 'done' WHERE subject LIKE '%00'`);
    const runOnce = async () => {
      const before = await historyRead();
      await purgeSome(sql(), { history: POLICY.history }, undefined, KEPT_MAX);
      return (await historyRead()) - before;
    };

    const reads = [await runOnce()];
    expect(await count("history WHERE subject LIKE 'over%'")).toBe(0);
    while (reads.at(-1) !== 0 && reads.length < 20) reads.push(await runOnce());

    expect(reads.at(-1)).toBe(0);
    expect(Math.max(...reads)).toBeLessThan(sagas / 2);
    expect(await count("history")).toBe(sagas - sagas / 100);

    await pool.query(`UPDATE sagascope.instance SET status = 'done';
      UPDATE sagascope.setting SET value = jsonb_set(value::jsonb, '{beforeMs}', to_jsonb((value ->> 'beforeMs')::bigint - ${DAY_MS}))
      WHERE key LIKE 'sweep.%'`);
    await runOnce();
    expect(await count("history")).toBe(0);
    expect(await count("setting WHERE key LIKE 'sweep.%'")).toBe(0);
  });

  it("previews as kept only what the instances that outlive the same purge need", async () => {
    await addSagas(40, 3, 1);
    await pool.query(`
      UPDATE sagascope.instance SET status = 'done', phase = 'failed', states = '{${SAGA_STATES.compensationFailed}}',
        finished_at = CASE WHEN subject = 'asleep-40-1' THEN now() ELSE ${day(40)} END`);
    const policy = { ...POLICY, instances: 30 * DAY_MS };

    const preview = await previewPurge(sql(), policy);

    expect(preview).toContainEqual(
      expect.objectContaining({ name: "history_old40", rows: 2, keptFor: { "failed sagas": 1 } }),
    );
    expect(byName(await purge(sql(), policy))).toEqual(byName(preview));
  });

  it("previews instances in batches, so that no statement's time grows with their number", async () => {
    await pool.query(`
      INSERT INTO sagascope.instance (machine_id, subject, project, chart_id, revision, status, phase, states, snapshot,
        correlation_id, finished_at)
      SELECT 'order', 'over-' || n, 'shop', (SELECT id FROM sagascope.machine_version), 1, 'done', 'completed', '{a}', '{}',
        'c', ${day(40)} + n / 3 * interval '1 s'
      FROM generate_series(1, 4500) n`);
    const policy = { instances: 30 * DAY_MS };
    const watched = sql();
    const query = vi.spyOn(watched, "query");

    const preview = await previewPurge(watched, policy);

    expect(query.mock.calls.filter(([name]) => name === "count expired rows")).toHaveLength(3);
    expect(preview).toMatchObject([{ name: "instance", rows: 4_500 }]);
    expect(await purge(sql(), policy)).toEqual(preview);
  });

  it("tells an operator of every partition that a lock kept it from", async () => {
    const client = await database.pool.connect();
    try {
      await client.query("BEGIN; LOCK TABLE sagascope.history_old50 IN ROW EXCLUSIVE MODE");
      const heldBy = expect.stringContaining("open transaction");
      expect(await purge(sql(), { history: POLICY.history })).toMatchObject([
        { name: "history_old50", heldBy },
        { name: "history_old40", heldBy },
      ]);
    } finally {
      client.release(true);
    }
  });
});

describe("retention under logical replication", () => {
  it.each([false, true])(
    "moves no row, because a subscriber would stop at its insert (via the root: %s)",
    async (viaRoot) => {
      await addSagas(50, 3 * KEPT_MAX + 30, 3);
      await addSagas(40, 100, 10);
      await pool.query(`DELETE FROM sagascope.history WHERE at < ${day(45)};
        CREATE PUBLICATION copy FOR ALL TABLES WITH (publish_via_partition_root = ${viaRoot})`);
      onTestFinished(async () => void (await pool.query("DROP PUBLICATION IF EXISTS copy")));
      const readKept = async () =>
        (
          await pool.query(`SELECT tableoid, xmin, subject FROM sagascope.event WHERE subject LIKE 'asleep%'
            UNION ALL SELECT tableoid, xmin, subject FROM sagascope.history WHERE subject LIKE 'asleep%' ORDER BY 1, 3`)
        ).rows;
      const kept = await readKept();

      const preview = await previewPurge(sql(), POLICY, KEPT_MAX);
      const purged = await purge(sql(), POLICY, undefined, KEPT_MAX);

      expect(await readKept()).toEqual(kept);
      expect(byName(purged)).toMatchObject([
        { name: "event_old40", kind: "rows", rows: 90 },
        { name: "event_old50", kind: "rows", rows: 2 * KEPT_MAX + 20 },
        { name: "history_old40", kind: "rows", rows: 90 },
        { name: "history_old50", kind: "partition", kept: 0 },
      ]);
      expect(byName(preview)).toEqual(byName(purged));

      await pool.query("DROP PUBLICATION copy");
      await purge(sql(), POLICY, undefined, KEPT_MAX);
      expect(await count("history_default")).toBe(10);
    },
  );
});
