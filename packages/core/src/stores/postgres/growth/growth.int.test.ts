import pg from "pg";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import {
  createTestDatabase,
  type TestDatabase,
} from "../../../testing/fixtures/postgres/test-database.ts";
import { openPool } from "../connections/open-pool.ts";
import { postgresEffectStore } from "../effects/postgres-effect-store.ts";
import { PLANS_BY_KEY } from "../engine-pools.ts";
import { fromPgPool, type SqlPool } from "../sql.ts";
import { dueTimers } from "../timers/due-timers.ts";
import { readDatabaseSize, recordDatabaseSize } from "./database-size.ts";
import { createDueFloor, type DueFloor, NO_FLOOR } from "./due-floor.ts";
import { findVacuumHolder } from "./find-vacuum-holder.ts";

const OWNER = { project: "shop", workerId: "w", effectLeaseMs: 60_000 };
const FINISHED = 3_000;

let database: TestDatabase;
let pool: pg.Pool;
let sql: SqlPool;
/** Holds a snapshot throughout. */
let report: pg.Client;
const run = (text: string) => sql.query<{ n: string }>("test", text);

const INSERT = {
  timer: (subject: string, dueAt: string, count = 1) => `
    INSERT INTO sagascope.timer (machine_id, subject, ref, project, shard, revision, event, label, state, cause_event_id, cause_depth, due_at)
    SELECT 'order', ${subject}, 'after', 'shop', 0, 1, 'after', 'after', 'placed', 'e', 0, ${dueAt} FROM generate_series(1, ${count}) n`,
  effect: (subject: string, dueAt: string, count = 1) => `
    INSERT INTO sagascope.effect (project, shard, machine_id, subject, revision, ref, kind, src, call, idempotency_key, cause_event_id,
      cause_depth, status, due_at)
    SELECT 'shop', 0, 'order', ${subject}, 1, 'pay', 'invoke', 'pay', '{}', 'k', 'e', 0, 'pending', ${dueAt} FROM generate_series(1, ${count}) n`,
};
const POLL = {
  timer: async (floor: DueFloor) =>
    (await dueTimers(sql, OWNER, [0], 10, undefined, floor.current())).timers,
  effect: async (floor: DueFloor) => {
    const store = postgresEffectStore(sql, OWNER, floor);
    return store.claimEffects([0], 10, [], undefined, 10, await store.listDueCalls([0], 10));
  },
};
const ago = (seconds: number) => `clock_timestamp() - interval '${seconds} s'`;

beforeAll(async () => {
  database = await createTestDatabase();
  pool = openPool(database.url, { max: 1, settings: PLANS_BY_KEY });
  sql = fromPgPool(pool, { prepared: true });
  report = new pg.Client({ connectionString: database.url, application_name: "report" });
  await report.connect();
  await report.query("BEGIN ISOLATION LEVEL REPEATABLE READ READ ONLY; SELECT FROM pg_class");
  for (const table of ["timer", "effect"] as const) {
    await run(INSERT[table]("'over-' || n", ago(600), FINISHED));
    await run(INSERT[table]("'cancelled-' || n", ago(-600), FINISHED));
    await run(`DELETE FROM sagascope.${table}`);
  }
  await run("SELECT pg_stat_force_next_flush()::text");
});
afterAll(async () => {
  await Promise.all([report.end(), pool.end()]);
  await database.drop();
});

describe.each(["timer", "effect"] as const)("polls of %s behind an old snapshot", (table) => {
  const floorOf = (auditMs = Number.POSITIVE_INFINITY) =>
    createDueFloor(sql, table, "shop", { heldSecondsMin: 0, auditMs });
  const poll = async (floor: DueFloor) => {
    const subjects = (await POLL[table](floor)).map(({ subject }) => subject);
    await sql.query(
      "test",
      `DELETE FROM sagascope.${table} WHERE machine_id = 'order' AND subject = ANY ($1)`,
      [subjects],
    );
    return subjects;
  };
  async function entriesRead(floor: DueFloor): Promise<number> {
    const read = async () => {
      await run("SELECT pg_stat_force_next_flush()::text");
      const [row] = await run(
        `SELECT sum(idx_tup_read) AS n FROM pg_stat_user_indexes WHERE relname = '${table}'`,
      );
      return Number(row?.n);
    };
    const before = await read();
    await POLL[table](floor);
    await floor.refresh();
    return (await read()) - before;
  }

  it("skip the rows of finished work", async () => {
    const floor = floorOf();
    expect(await entriesRead(floor)).toBeGreaterThanOrEqual(FINISHED);
    expect(await entriesRead(floor)).toBeLessThan(10);
  });

  it("find a row that is overdue, and one that is made due earlier", async () => {
    await run(INSERT[table]("'overdue'", ago(300)));
    await run(INSERT[table]("'later'", ago(-3_600)));
    const floor = floorOf();
    await floor.refresh();
    expect(await poll(floor)).toEqual(["overdue"]);
    await floor.refresh();
    await run(`UPDATE sagascope.${table} SET due_at = least(due_at, clock_timestamp())`);
    expect(await poll(floor)).toEqual(["later"]);
  });

  it("find a row that commits long after it was due", async () => {
    const floor = floorOf();
    const slow = await database.pool.connect();
    try {
      await slow.query(`BEGIN; ${INSERT[table]("'late'", ago(120))}`);
      for (let times = 0; times < 3; times += 1) await floor.refresh();
      await slow.query("COMMIT");
    } finally {
      slow.release();
    }
    expect(floor.current()).toBe(NO_FLOOR);
    await floor.refresh();
    expect(floor.current()).not.toBe(NO_FLOOR);
    expect(await poll(floor)).toEqual(["late"]);
  });

  it("find a row that was backdated by hand, at the next audit", async () => {
    const floor = floorOf(0);
    await floor.refresh();
    await run(INSERT[table]("'backdated'", ago(900)));
    await floor.refresh();
    expect(await poll(floor)).toEqual(["backdated"]);
  });
});

describe("the database's health", () => {
  it("names the session that holds back vacuum", async () => {
    const { rows } = await report.query("SELECT pg_backend_pid()::text AS name");
    // On a shared server, an older transaction of another database is named until it ends.
    await expect
      .poll(() => findVacuumHolder(sql, 0), { timeout: 60_000 })
      .toMatchObject({ kind: "transaction", name: rows[0].name, application: "report" });
    expect((await findVacuumHolder(sql, 0))?.deadRows).toBeGreaterThanOrEqual(2 * FINISHED);
  });

  it("includes its size, and its growth once a sample is a day old", async () => {
    await recordDatabaseSize(sql);
    await recordDatabaseSize(sql);
    const { bytes, bytesPerDay } = await readDatabaseSize(sql);
    expect(bytes).toBeGreaterThan(1e6);
    expect(bytesPerDay).toBeNull();
    await run(`INSERT INTO sagascope.setting (key, value, updated_at) VALUES
      ('size.a', '${bytes - 4e9}', now() - interval '4 days'), ('size.b', '0', now() - interval '9 days')`);
    expect(Number((await readDatabaseSize(sql)).bytesPerDay) / 1e9).toBeCloseTo(1, 1);
    await recordDatabaseSize(sql);
    expect(await run("SELECT FROM sagascope.setting WHERE key = 'size.b'")).toEqual([]);
  });

  it("has JIT off in a pool without settings of its own", async () => {
    await database.pool.query(
      `ALTER DATABASE "${new URL(database.url).pathname.slice(1)}" SET jit = on`,
    );
    const plain = openPool(database.url, { max: 1 });
    const { rows } = await plain.query("SHOW jit").finally(() => plain.end());
    expect(rows).toEqual([{ jit: "off" }]);
  });
});
