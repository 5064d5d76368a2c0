import { setTimeout as sleep } from "node:timers/promises";
import { createClient, defineProject, defineSaga, NonRetryableError } from "@sagascope/core";
import type pg from "pg";
import { openBenchEngine } from "../contenders/bench-engine.ts";
import { copyRows } from "./copy-rows.ts";

/** Of 20 sagas, one is declined, three are asleep and the others have completed. They started evenly over six days. */
const COPIES = `
  SELECT n, 'order-' || left(md5(n::text), 12) AS name, 'Acme' AS customer, ($1::int - n) * interval '6 days' / $1::int AS age,
         CASE WHEN n % 20 = 0 THEN 'model-declined' WHEN n % 20 <= 3 THEN 'model-asleep' ELSE 'model-done' END AS model
  FROM generate_series(1, $1::int) n`;

const succeeds = { invoke: async () => ({ id: "x".repeat(100) }), compensate: async () => null };
const order = defineSaga("order")
  .step("reserve", succeeds)
  .step("charge", {
    ...succeeds,
    async invoke({ subject }) {
      if (subject === "model-declined") throw new NonRetryableError("card declined");
    },
  })
  .step("ship", succeeds)
  .machine();
const loan = defineSaga("loan")
  .step("reserve", succeeds)
  .sleep("term", { durationMs: 30 * 86_400_000 })
  .step("ship", succeeds)
  .machine();

const MODELS_REST = `
  SELECT WHERE EXISTS (SELECT FROM sagascope.saga_failure WHERE fingerprint IS NOT NULL)
    AND (SELECT count(*) FROM sagascope.instance WHERE status = 'done' OR states = '{steps.term}') = 3`;

const UNMARKED_TABLES = `
  SELECT FROM pg_class WHERE relnamespace = 'sagascope'::regnamespace AND relkind = 'r' AND relallvisible < relpages - 2`;

/** Fill an empty database with `count` sagas of a healthy shop. The engine runs three, and SQL copies their rows. */
export async function seedShop(databaseUrl: string, pool: pg.Pool, count: number): Promise<void> {
  await runModels(databaseUrl);
  const copies = { copies: COPIES, count };
  await copyRows(pool, "instance", copies);
  await copyRows(pool, "effect", copies, "true", { id: "n * 100 + id" });
  await copyRows(pool, "timer", copies);
  // What a worker would have derived from the copies.
  await pool.query(`
    UPDATE sagascope.saga_failure SET (fingerprint, step, reason, error) = (
      SELECT fingerprint, step, reason, error FROM sagascope.saga_failure WHERE subject = 'model-declined');
    TRUNCATE sagascope.left_effect_change;
    INSERT INTO sagascope.work_count (grain, at, project, machine_id, started, completed, compensated)
    SELECT grain, date_trunc(grain, started_at), project, machine_id, count(*),
           count(*) FILTER (WHERE phase = 'completed'), count(*) FILTER (WHERE phase = 'compensated')
    FROM sagascope.instance, unnest('{hour,minute}'::text[]) grain
    WHERE grain = 'hour' OR started_at > now() - interval '1 day' GROUP BY 1, 2, 3, 4 ON CONFLICT DO NOTHING`);
  // A concurrent snapshot, such as autovacuum's, keeps pages from being marked as visible, which index-only scans need.
  const signal = AbortSignal.timeout(60_000);
  await pool.query("VACUUM ANALYZE");
  while ((await pool.query(UNMARKED_TABLES)).rowCount !== 0) {
    await sleep(200, undefined, { signal });
    await pool.query("VACUUM");
  }
}

async function runModels(databaseUrl: string): Promise<void> {
  const project = defineProject({ name: "bench", machines: [order, loan] });
  const engine = await openBenchEngine(databaseUrl, project);
  const client = createClient({ databaseUrl });
  try {
    await engine.start();
    await client.start(order, "model-done", {});
    await client.start(order, "model-declined", {});
    await client.start(loan, "model-asleep", {});
    const signal = AbortSignal.timeout(150_000);
    while ((await engine.pool.query(MODELS_REST)).rowCount === 0)
      await sleep(200, undefined, { signal });
  } finally {
    await client.close();
    await engine.close();
  }
}
