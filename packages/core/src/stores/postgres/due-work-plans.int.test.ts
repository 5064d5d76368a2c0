import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from "vitest";
import { queueOf } from "../../projects/service-limits.ts";
import {
  createTestDatabase,
  type TestDatabase,
} from "../../testing/fixtures/postgres/test-database.ts";
import { createSignalReader } from "./alerts/read-signals.ts";
import { deleteExpiredCounts } from "./counts/fold-counts.ts";
import { postgresEffectStore } from "./effects/postgres-effect-store.ts";
import { type EnginePools, openEnginePools } from "./engine-pools.ts";
import { postgresScheduleStore } from "./outbox/promote-scheduled.ts";
import { fromPgPool, type SqlPool } from "./sql.ts";
import { dueTimers } from "./timers/due-timers.ts";
import { postgresUpkeepStore } from "./workers/postgres-upkeep-store.ts";

const OWNER = { project: "shop", workerId: "w", effectLeaseMs: 15_000 };
const SHARDS = Array.from({ length: 64 }, (_shard, at) => at);
/** The size of each backlog, none of which is due. */
const WAITING = 5_000;

const LATER = `clock_timestamp() + interval '1 day' + n * interval '1 second'`;
const EACH = `FROM generate_series(1, ${WAITING}) n`;
const WRITE_CALLS = `INSERT INTO sagascope.effect
     (project, shard, machine_id, subject, revision, ref, kind, src, call, idempotency_key, cause_event_id, cause_depth,
      status, due_at)
   SELECT 'shop', n % 64, 'order', 'order-' || n, 1, 'pay', 'invoke', 'pay', '{}', 'k', 'e', 0, 'pending', ${LATER} ${EACH}`;
const WRITE = [
  `WITH version AS (
     INSERT INTO sagascope.machine_version (project, machine_id, version, structure_hash, content_hash, chart)
     VALUES ('shop', 'order', '1', 's', 'c', '{"id": "order", "initial": "placed", "states": {"placed": {}}}') RETURNING id)
   INSERT INTO sagascope.machine (machine_id, project, chart_id) SELECT 'order', 'shop', id FROM version`,
  `INSERT INTO sagascope.timer
     (machine_id, subject, ref, project, shard, revision, event, label, state, cause_event_id, cause_depth, due_at)
   SELECT 'order', 'order-' || n, 'after', 'shop', n % 64, 1, 'after', 'after', 'placed', 'e', 0, ${LATER} ${EACH}`,
  WRITE_CALLS,
  `INSERT INTO sagascope.inbox (scope, key, fingerprint, receipt, expires_at, review_at)
   SELECT 'order-' || n, 'e', 'f', '{}', ${LATER}, ${LATER} ${EACH}`,
  `INSERT INTO sagascope.delivery (project, shard, sink, kind, subject, topic, event_seq, event_at)
   SELECT 'shop', n % 64, 'order', 'queue', 'order-' || n, 'events', n, clock_timestamp() ${EACH}`,
  `INSERT INTO sagascope.scheduled_event
     (topic, key, due_at, id, source, type, subject, correlation_id, direction, envelope)
   SELECT 'events', 'k-' || n, ${LATER}, 'e-' || n, '/shop', 'paid', 'order-' || n, 'c', 'published', '{}' ${EACH}`,
  `INSERT INTO sagascope.scheduled_event
     (topic, key, due_at, id, source, type, subject, correlation_id, direction, envelope)
   SELECT 'events', 'due', clock_timestamp(), 'due', '/shop', 'paid', 'due', 'c', 'published', '{}'`,
  `INSERT INTO sagascope.work_count (grain, at, project, machine_id)
   SELECT 'minute', clock_timestamp() + n * interval '1 minute', 'shop', 'order' ${EACH}`,
  `INSERT INTO sagascope.dead_letter (id, project, consumer, work_key, source, reason, subject, event_type, attempts, errors,
     fingerprint, cause_title, captured_at, last_seen_at)
   SELECT 'l-' || n, 'shop', 'order', 'w-' || n, 'envelope', 'corrupt', 's', 't', 1, '[]', 'f', 'c', at, at
   FROM (SELECT n, clock_timestamp() - interval '1 day' - n * interval '1 second' AS at ${EACH}) letters`,
];

describe("queries for due work", () => {
  let database: TestDatabase;
  let pools: EnginePools;
  let sql: SqlPool;

  beforeAll(async () => {
    database = await createTestDatabase();
    for (const text of WRITE) await database.pool.query(text);
    await database.pool.query("VACUUM ANALYZE");
    pools = openEnginePools(database.url, () => undefined);
    sql = fromPgPool(pools.work, { prepared: true });
  });
  afterAll(async () => {
    await pools.close();
    await database.drop();
  });

  /** The number of rows and index entries read from a table so far. */
  async function rowsRead(table: string): Promise<number> {
    await sql.query("flush session statistics", "SELECT pg_stat_force_next_flush()::text");
    // The setup's session too, because its reads would otherwise be counted up to a second later.
    await database.pool.query("SELECT pg_stat_force_next_flush()");
    const { rows } = await database.pool.query<{ read: string }>(
      `SELECT t.seq_tup_read + sum(i.idx_tup_read) AS read
       FROM pg_stat_user_tables t JOIN pg_stat_user_indexes i USING (relid)
       WHERE t.schemaname = 'sagascope' AND t.relname = $1 GROUP BY t.relid, t.seq_tup_read`,
      [table],
    );
    return Number(rows[0]?.read);
  }

  const upkeep = () => postgresUpkeepStore(sql, OWNER.project);
  const READS: readonly (readonly [what: string, table: string, read: () => Promise<unknown>])[] = [
    ["timers", "timer", () => dueTimers(sql, OWNER, SHARDS, 100)],
    ["service calls", "effect", () => postgresEffectStore(sql, OWNER).claimEffects(SHARDS, 100)],
    ["receipts", "inbox", () => upkeep().forgetExpiredReceipts()],
    ["scheduled events", "scheduled_event", () => postgresScheduleStore(sql).promoteDue(100)],
    ["old counts", "work_count", () => deleteExpiredCounts(sql)],
    [
      "deliveries of other envelopes", // the console's query
      "delivery",
      () =>
        sql.query(
          "look",
          `SELECT d.sink FROM sagascope.delivery d
           JOIN unnest($1::bigint[]) AS e (seq) ON d.event_seq = e.seq`,
          [[7, 8]],
        ),
    ],
    ["new letters", "dead_letter", () => createSignalReader(sql)()],
    ["timers that are late", "timer", () => createSignalReader(sql)()],
    ["service calls that are late", "effect", () => createSignalReader(sql)()],
  ];

  it.each(READS)("find %s without scanning rows that are not due", async (_what, table, read) => {
    const before = await rowsRead(table);
    await read();
    expect((await rowsRead(table)) - before).toBeLessThan(WAITING / 10);
  });

  it("claim, renew and release service calls without scanning the backlog, even with stale planner statistics", async () => {
    await database.pool.query("ALTER TABLE sagascope.effect SET (autovacuum_enabled = off)");
    for (const text of [
      "TRUNCATE sagascope.effect",
      "VACUUM ANALYZE sagascope.effect",
      WRITE_CALLS,
    ]) {
      await database.pool.query(text);
    }
    await sql.query(
      "make all calls due",
      "UPDATE sagascope.effect SET due_at = due_at - interval '2 days'",
    );
    const store = postgresEffectStore(sql, OWNER);
    const before = await rowsRead("effect");
    const claimed = await store.claimEffects(SHARDS, 100);
    expect(claimed).toHaveLength(100);
    const ids = claimed.map(({ id }) => id);
    expect(await store.renewEffects(ids)).toHaveLength(100);
    await store.releaseEffects(ids);
    expect((await rowsRead("effect")) - before).toBeLessThan(WAITING / 2);
  });

  it.each(["stale", "fresh"])(
    "skip the backlog of a tenant at its concurrency limit without scanning it, with %s planner statistics",
    async (statistics) => {
      const perKey = { key: ({ subject }: { subject: string }) => subject, concurrency: 2 };
      const limit = { machineId: "order", src: statistics, concurrency: Infinity, perKey };
      const call = { context: {}, event: {}, input: null };
      await database.pool.query(
        `INSERT INTO sagascope.effect
         (project, shard, machine_id, subject, revision, ref, kind, src, call, idempotency_key, cause_event_id, cause_depth, status, queue)
       SELECT $1, n % 64, 'order', 'order-' || n, 1, $1, 'invoke', $1, '{}', 'k', 'e', 0, 'pending',
              CASE WHEN n < ${WAITING} THEN $2 ELSE $3 END ${EACH}`,
        [statistics, queueOf(limit, "busy", call), queueOf(limit, "quiet", call)],
      );
      if (statistics === "fresh") await database.pool.query("ANALYZE sagascope.effect");
      const store = postgresEffectStore(sql, { ...OWNER, project: statistics });
      const before = await rowsRead("effect");
      const claimed: string[] = [];
      // A prepared statement gets its generic plan after five runs.
      for (let round = 0; round < 7; round += 1) {
        const calls = [
          ...(await store.claimLimited(limit, 100)),
          ...(await store.claimEffects(SHARDS, 100, [limit])),
        ];
        claimed.push(...calls.map(({ subject }) => subject));
        await store.reportPermits(
          calls.map(({ permitId = "" }) => ({ id: permitId, state: "ended" })),
        );
      }
      expect([claimed.length, claimed.indexOf(`order-${WAITING}`)]).toEqual([15, 2]);
      expect((await rowsRead("effect")) - before).toBeLessThan(WAITING / 10);
    },
  );

  it("renew service call leases without waiting for a transaction that has locked one of the calls", async () => {
    const store = postgresEffectStore(sql, OWNER);
    const ids = (await store.claimEffects(SHARDS, 2)).map(({ id }) => id).sort();
    const client = await database.pool.connect();
    try {
      await client.query("BEGIN");
      await client.query("UPDATE sagascope.effect SET alone = false WHERE id = $1", [ids[0]]);
      expect([...(await store.renewEffects(ids))].sort()).toEqual(ids);
    } finally {
      client.release(true);
    }
  });

  it.each(["stale", "fresh"])(
    "find a call behind another machine's backlog and a service's retries without scanning them, with %s planner statistics",
    async (statistics) => {
      const project = `turns-${statistics}`;
      if (statistics === "stale")
        await database.pool.query("TRUNCATE sagascope.effect; ANALYZE sagascope.effect");
      await database.pool.query(
        `INSERT INTO sagascope.effect
         (project, shard, machine_id, subject, revision, ref, kind, src, call, idempotency_key, cause_event_id, cause_depth, status, attempts)
       SELECT $1, n % 64, CASE WHEN n % 2 = 0 THEN 'order' ELSE 'batch' END, 'order-' || n, 1, $1, 'invoke', 'mail', '{}', 'k', 'e', 0, 'pending',
              CASE WHEN n % 2 = 0 AND n < ${WAITING} THEN 1 ELSE 0 END ${EACH}`,
        [project],
      );
      if (statistics === "fresh") await database.pool.query("ANALYZE sagascope.effect");
      const store = postgresEffectStore(sql, { ...OWNER, project });
      const before = await rowsRead("effect");
      const claimed: string[] = [];
      for (let round = 0; round < 7; round += 1) {
        const due = await store.listDueCalls(SHARDS, 5);
        const only = due.filter(({ machineId, retryOf }) => machineId === "order" && !retryOf);
        const calls = await store.claimEffects(SHARDS, 4, [], undefined, 4, only);
        claimed.push(...calls.map(({ subject }) => subject));
      }
      expect(claimed).toEqual([`order-${WAITING}`]);
      expect((await rowsRead("effect")) - before).toBeLessThan(WAITING / 10);
    },
  );

  it.each([
    ["stale", false],
    ["fresh", false],
    ["stale", true],
    ["fresh", true],
  ])(
    "find high and normal calls behind a backlog of low ones without scanning it, with %s planner statistics (limited: %s)",
    async (statistics, isLimited) => {
      const limit = { machineId: "order", src: "priority", concurrency: Infinity };
      await database.pool.query("TRUNCATE sagascope.effect; ANALYZE sagascope.effect");
      await database.pool.query(
        `INSERT INTO sagascope.effect
         (project, shard, machine_id, subject, revision, ref, kind, src, call, idempotency_key, cause_event_id, cause_depth, status, queue, priority)
       SELECT 'shop', n % 64, 'order', 'order-' || n, 1, 'pay', 'invoke', 'pay', '{}', 'k', 'e', 0, 'pending', $1,
              greatest(-1, n - ${WAITING - 1}) ${EACH}`,
        [isLimited ? queueOf(limit, "", { context: {}, event: {}, input: null }) : ""],
      );
      if (statistics === "fresh") await database.pool.query("ANALYZE sagascope.effect");
      const store = postgresEffectStore(sql, OWNER);
      const before = await rowsRead("effect");
      const claimed: string[] = [];
      for (let round = 0; round < 7; round += 1) {
        const calls = isLimited
          ? await store.claimLimited(limit, 1)
          : await store.claimEffects(
              SHARDS,
              1,
              [],
              undefined,
              1,
              await store.listDueCalls(SHARDS, 1),
            );
        claimed.push(...calls.map(({ subject }) => subject));
      }
      expect(claimed).toEqual([WAITING, WAITING - 1, 1, 2, 3, 4, 5].map((n) => `order-${n}`));
      expect((await rowsRead("effect")) - before).toBeLessThan(WAITING / 10);
    },
  );

  describe("with a backlog behind many finished calls and calls in flight", () => {
    const [FINISHED, IN_FLIGHT] = [3_000, 500];

    async function openBacklog() {
      const clock = vi.spyOn(performance, "now").mockReturnValue(performance.now());
      onTestFinished(() => clock.mockRestore());
      await database.pool.query(`TRUNCATE sagascope.effect; ${WRITE_CALLS};
        UPDATE sagascope.effect SET due_at = due_at - interval '2 days'`);
      const store = postgresEffectStore(sql, OWNER);
      const claim = async (slots: number) => {
        const due = await store.listDueCalls(SHARDS, slots + 1);
        const only = due.map((kind) => ({ ...kind, count: slots }));
        const calls = await store.claimEffects(SHARDS, slots, [], undefined, slots, only);
        return calls.map(({ subject }) => Number(subject.slice("order-".length)));
      };
      await claim(FINISHED);
      await database.pool.query(
        "UPDATE sagascope.effect SET status = 'done' WHERE leased_by IS NOT NULL",
      );
      await claim(IN_FLIGHT);
      await awaitOpenTransactions();
      await claim(1);
      return { claim, clock };
    }

    /** A scan marks an old row's index entry as dead only once no older transaction is open, in any test's database. */
    async function awaitOpenTransactions() {
      const { rows } = await database.pool.query("SELECT pg_current_xact_id()::text AS id");
      const haveEnded = "SELECT WHERE pg_snapshot_xmin(pg_current_snapshot()) > $1::xid8";
      await expect
        .poll(async () => (await database.pool.query(haveEnded, [rows[0].id])).rowCount, {
          timeout: 55_000,
        })
        .toBe(1);
    }

    const expireFirstLease = () =>
      database.pool.query(
        `UPDATE sagascope.effect SET leased_until = now() WHERE subject = 'order-${FINISHED + 1}'`,
      );

    it("claim calls one at a time, in order, without reading those before them", async () => {
      const { claim } = await openBacklog();
      const before = await rowsRead("effect");
      for (let n = 2; n < 10; n += 1) expect(await claim(1)).toEqual([FINISHED + IN_FLIGHT + n]);
      expect((await rowsRead("effect")) - before).toBeLessThan(IN_FLIGHT / 2);
    });

    it("claim a call whose lease has expired within a second", async () => {
      const { claim, clock } = await openBacklog();
      await expireFirstLease();
      clock.mockReturnValue(performance.now() + 1_000);
      expect(await claim(1)).toEqual([FINISHED + 1]);
    });

    it("claim such a call at once if there is room for it", async () => {
      const { claim } = await openBacklog();
      await expireFirstLease();
      const claimed = await claim(WAITING);
      expect(claimed).toHaveLength(WAITING - FINISHED - IN_FLIGHT);
      expect(claimed).toContain(FINISHED + 1);
    });
  });

  it("page through many due timers without rescanning earlier ones", async () => {
    await sql.query(
      "make all timers due",
      "UPDATE sagascope.timer SET due_at = due_at - interval '2 days', taken_by = $1",
      [OWNER.workerId],
    );
    await database.pool.query("VACUUM ANALYZE sagascope.timer");
    const deliveriesBefore = await rowsRead("delivery");
    await dueTimers(sql, OWNER, SHARDS, 100);
    expect((await rowsRead("delivery")) - deliveriesBefore).toBeLessThan(WAITING / 10);
    const { cutAt } = await dueTimers(sql, OWNER, SHARDS, WAITING - 200);
    const before = await rowsRead("timer");
    const page = await dueTimers(sql, OWNER, SHARDS, 100, cutAt);
    expect(page.timers).toHaveLength(100);
    expect(page.cutAt).toBeDefined();
    expect((await rowsRead("timer")) - before).toBeLessThan(WAITING / 10);
  });
});
