import { afterEach, beforeEach, expect, it } from "vitest";
import { decideJob } from "../../../operations/jobs/decide-job.ts";
import {
  createTestDatabase,
  type TestDatabase,
} from "../../../testing/fixtures/postgres/test-database.ts";
import { type EnginePools, openEnginePools } from "../engine-pools.ts";
import { claimCommands } from "../operations/claim-commands.ts";
import { fromPgPool, type SqlPool } from "../sql.ts";
import { advanceJob } from "./advance-job.ts";
import { freezeSelection } from "./freeze-selection.ts";
import { startReplayJob } from "./start-job.ts";

const LETTERS = 5_000;
const PARALLEL = 20;
const SHARDS = Array.from({ length: 64 }, (_shard, at) => at);

const WRITE_LETTERS = `
  INSERT INTO sagascope.dead_letter (id, project, consumer, work_key, source, reason, subject, event_type, attempts, errors,
    fingerprint, cause_title)
  SELECT 'l-' || n, 'shop', 'order', 'w-' || n, 'envelope', 'corrupt', 's-' || n % 1000, 't', 1, '[]', 'f', 'c'
  FROM generate_series(1, ${LETTERS}) n`;

const ITEMS_READ = `
  SELECT (t.seq_tup_read + sum(i.idx_tup_read))::int AS read
  FROM pg_stat_user_tables t JOIN pg_stat_user_indexes i USING (relid)
  WHERE t.relname = 'replay_item' GROUP BY t.seq_tup_read`;

let database: TestDatabase;
let pools: EnginePools;
let sql: SqlPool;

beforeEach(async () => {
  database = await createTestDatabase();
  await database.pool.query(WRITE_LETTERS);
  await database.pool.query("ALTER TABLE sagascope.replay_item SET (autovacuum_enabled = false)");
  const own = fromPgPool(database.pool);
  const actor = "mara";
  const { id, hash } = await freezeSelection(own, { project: "shop", filter: {}, actor });
  const pace = { dryRun: false, canary: 0, parallel: PARALLEL, pauseShare: 1 };
  await startReplayJob(own, { selectionId: id, hash, actor, reason: "fixed", ...pace });
  pools = openEnginePools(database.url, () => undefined);
  sql = fromPgPool(pools.work, { prepared: true });
});
afterEach(async () => {
  await pools.close();
  await database.drop();
});

const advance = (shards: readonly number[]) =>
  advanceJob(sql, { project: "shop", workerId: "w", shards }, [], decideJob);

async function itemsRead(): Promise<number> {
  await sql.query("flush statistics", "SELECT pg_stat_force_next_flush()::text");
  return (await database.pool.query(ITEMS_READ)).rows[0].read;
}

it.each(["done", "failed"])(
  "advanceJob reads only the replay items whose commands have just ended (%s), even without planner statistics",
  async (status) => {
    await advance(SHARDS);
    await database.pool.query(
      `UPDATE sagascope.operator_command SET status = $1, result = '{"outcome":"processed"}'`,
      [status],
    );
    const before = await itemsRead();
    expect(await advance(SHARDS)).toMatchObject({ ended: PARALLEL, handedOut: PARALLEL });
    expect((await itemsRead()) - before).toBeLessThan(20 * PARALLEL);
  },
);

it("advanceJob reads a paused job's repaired items once, and then only the first that is due", async () => {
  await database.pool.query(
    "UPDATE sagascope.dead_letter SET resolved_at = now() WHERE id <> 'l-4990'",
  );
  const review = async () => {
    await database.pool.query(
      "UPDATE sagascope.replay_job SET state = 'paused', looked_at = now() - interval '1 min'",
    );
    const before = await itemsRead();
    expect(await advance(SHARDS)).toMatchObject({ state: "paused" });
    return (await itemsRead()) - before;
  };
  for (let round = 0; round < 3; round += 1) await review();
  await database.pool.query("VACUUM sagascope.replay_item");
  await review();
  expect(await review()).toBeLessThan(50);
});

it("advanceJob claims replay commands only for the worker's own shards, and leaves the rest to other workers", async () => {
  const { claimed = [] } = (await advance(SHARDS.slice(0, 32))) ?? {};
  const other = { project: "shop", workerId: "other", leaseMs: 60_000 };
  expect(await claimCommands(sql, other, SHARDS.slice(0, 32), 100)).toEqual([]);
  const left = await claimCommands(sql, other, SHARDS, 100);
  expect(Math.min(claimed.length, left.length)).toBeGreaterThan(0);
  expect(claimed.length + left.length).toBe(PARALLEL);

  await database.pool.query(
    "UPDATE sagascope.operator_command SET claimed_until = claimed_until - interval '16 s'",
  );
  expect(await claimCommands(sql, other, SHARDS, 100)).toEqual(
    claimed.map(({ lane: _lane, ...command }) => command),
  );
});
