import { setTimeout as sleep } from "node:timers/promises";
import { createClient, defineProject, sagaBuilder } from "@sagascope/core";
import type pg from "pg";
import { openBenchEngine } from "../contenders/bench-engine.ts";
import { copyRows, renamed } from "./copy-rows.ts";

/** Of 100 paused sagas, 20 are children. Beside them, one saga ends with an unknown outcome and 99 complete. */
const MODEL_OF_COPY = `CASE WHEN n % 200 = 1 THEN 'model-lost' WHEN n % 2 = 1 THEN 'model-done'
  WHEN n % 10 = 0 THEN 'model-child' ELSE 'model-paused' END`;
/** A tenth of the paused sagas are spread over 500 causes. Names have no digits, which grouping would ignore. */
const CUSTOMER_OF_COPY = `CASE WHEN n % 20 = 2 THEN 'Firm' || translate((n / 20 % 500)::text, '0123456789', 'ghijklmnop') ELSE 'Acme' END`;
/** Subjects are in random order, so an index on them is not in the order of its table. */
const COPIES = `
  SELECT n, 'order-' || left(md5(n::text), 12) AS name, ${MODEL_OF_COPY} AS model, ${CUSTOMER_OF_COPY} AS customer,
         ($1::int - n) * interval '50 ms' AS age
  FROM generate_series(1, $1::int) n`;

const failsFor = (model: string, message: string, fields: object) => ({
  timeoutMs: 60_000,
  async invoke({ subject }: { readonly subject: string }) {
    if (subject.includes(model)) throw Object.assign(new Error(message), fields);
    return null;
  },
  compensate: async () => null,
});
const pausesFor = (model: string) => ({
  ...failsFor(model, "the account of Acme is unavailable", { status: 503 }),
  pauseOn: "retryable-error" as const,
});
const customs = sagaBuilder("customs").step("declare", pausesFor("model-child")).machine();
const order = sagaBuilder("order")
  .step("reserve", failsFor("model-lost", "socket hang up", { code: "ECONNRESET" }))
  .step("charge", pausesFor("model-paused"))
  .step("clear", { invoke: customs, input: () => ({}) })
  .machine();
const once = { attemptsMax: 1 };
const project = defineProject({
  name: "bench",
  machines: [
    { ...order, services: { reserve: once, charge: once } },
    { ...customs, services: { declare: once } },
  ],
});

const MODELS_HAVE_STOPPED = `
  SELECT WHERE (SELECT count(*) FROM sagascope.dead_letter) = 3
    AND EXISTS (SELECT FROM sagascope.saga_failure WHERE fingerprint IS NOT NULL)
    AND EXISTS (SELECT FROM sagascope.instance WHERE subject = 'model-done' AND status = 'done')`;

/** Migrate the database, and let the engine run the four orders that the other functions copy. */
export async function runModels(databaseUrl: string): Promise<void> {
  const engine = await openBenchEngine(databaseUrl, project);
  const client = createClient({ databaseUrl });
  try {
    await engine.start();
    for (const model of ["paused", "child", "lost", "done"])
      await client.start(order, `model-${model}`, {});
    const signal = AbortSignal.timeout(150_000);
    while ((await engine.pool.query(MODELS_HAVE_STOPPED)).rowCount === 0)
      await sleep(200, undefined, { signal });
  } finally {
    await client.close();
    await engine.close();
  }
}

/** Copy the models until `paused` more sagas are paused. It adds 2.2 instances for each. */
export async function seedIncident(pool: pg.Pool, paused: number): Promise<void> {
  const count = 2 * paused;
  const copies = { copies: COPIES, count };
  const stopped = "model <> 'model-done'";
  await copyRows(pool, "instance", copies, `${stopped} OR machine_id = 'order'`, {
    snapshot: `CASE WHEN ${stopped} THEN ${renamed("snapshot")} ELSE '{}' END::json`,
    correlation_id: "name",
  });
  await copyRows(pool, "effect", copies, stopped, {
    id: "n * 100 + id",
    shard: `sagascope.shard_of(${renamed("subject")})`,
    due_at: "due_at",
  });
  await copyRows(pool, "dead_letter", copies, stopped, {
    id: "md5(id || n)::uuid",
    work_key: "work_key || '-' || n",
    effect_id: "n * 100 + effect_id",
    correlation_id: "name",
    fingerprint:
      "CASE customer WHEN 'Acme' THEN fingerprint ELSE left(md5(customer), length(fingerprint)) END",
  });
  await pool.query(`
    UPDATE sagascope.saga_failure SET (fingerprint, step, reason, error) = (
      SELECT fingerprint, step, reason, error FROM sagascope.saga_failure WHERE subject = 'model-lost')`);
  await pool.query("SELECT sagascope.fold_letter_tallies($1)", [count]);
}

/** Add `count` completed orders without snapshots or calls, one per second before the oldest instance. */
export async function seedCompleted(pool: pg.Pool, count: number): Promise<void> {
  await pool.query(
    `WITH added AS (
       INSERT INTO sagascope.instance
         (machine_id, subject, project, chart_id, revision, status, phase, states, snapshot, correlation_id, started_at, updated_at, finished_at)
       SELECT machine_id, name, project, chart_id, revision, status, phase, states, '{}', name, at - interval '1 s', at, at
       FROM sagascope.instance, (
         SELECT at, 'old-' || floor(date_part('epoch', at)) AS name FROM (
           SELECT (SELECT min(started_at) - interval '1 hour' FROM sagascope.instance) - n * interval '1 s' AS at
           FROM generate_series($1::int, 1, -1) n) times) copies
       WHERE subject = 'model-done' RETURNING finished_at)
     INSERT INTO sagascope.work_count (grain, at, project, machine_id, started, completed)
     SELECT 'hour', date_trunc('hour', finished_at), 'bench', 'order', count(*), count(*) FROM added GROUP BY 2`,
    [count],
  );
}
