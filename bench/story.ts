/**
 * Counts the buffers that reading one story of 50 envelopes takes as the database grows; see bench/README.md.
 * `DATABASE_URL=… npx tsx bench/story.ts`
 */

import { setTimeout as sleep } from "node:timers/promises";
import { readStory } from "@sagascope/core/internal";
import { fromPg } from "@sagascope/core/postgres";
import pg from "pg";
import { orderData, storyShop } from "../apps/web/src/server/testing/story-shop.ts";
import { openDatabases } from "./comparison/databases.ts";
import { describeMachine, writeResults } from "./comparison/write-results.ts";
import { openBenchEngine } from "./contenders/bench-engine.ts";
import { captureStatements } from "./reading/captured-statements.ts";

const ENVELOPES = 50;
/** The carrier's scans, which bring the order to `ENVELOPES`. */
const SCANS = 39;
const SIZES = [100_000, 1_000_000];
/** This many orders are interleaved, so that no two rows of one order share a page. */
const AT_ONCE = 1_000;
const RATIO_MAX = 2;

const COPIES = `generate_series($1::int, $1 + ${AT_ONCE - 1}) n`;
const named = (column: string): string => `${column} || '.' || n`;
const placed = (seq: string): string =>
  `($1::bigint + ${AT_ONCE}) * 100 + ${seq} * ${AT_ONCE} + n - $1`;
const IS_MODEL = "subject = ANY ($2::text[])";

/** Copy the model order's rows. $1 the number of the first copy, $2 the model's subjects. */
const COPY = [
  `INSERT INTO sagascope.event
     (seq, recorded_at, id, source, type, subject, topic, correlation_id, causation_id, machine_id, revision, direction, envelope)
   OVERRIDING SYSTEM VALUE
   SELECT ${placed("seq")}, recorded_at, ${named("id")}, source, type, ${named("subject")}, topic, ${named("correlation_id")},
          ${named("causation_id")}, machine_id, revision, direction, envelope
   FROM sagascope.event, ${COPIES} WHERE ${IS_MODEL} ORDER BY 1`,
  `INSERT INTO sagascope.history
     (cause_seq, machine_id, subject, revision, at, chart_id, cause_kind, cause_id, event, transitions, entered, states, phase, snapshot, worker_id)
   SELECT ${placed("cause_seq")}, machine_id, ${named("subject")}, revision, at, chart_id, cause_kind, ${named("cause_id")}, event,
          transitions, entered, states, phase, snapshot, worker_id
   FROM sagascope.history, ${COPIES} WHERE ${IS_MODEL} AND machine_id = ANY (ARRAY(SELECT machine_id FROM sagascope.machine)) ORDER BY 1`,
  `INSERT INTO sagascope.instance
     (started_at, machine_id, subject, project, chart_id, revision, status, phase, states, snapshot, correlation_id, finished_at)
   SELECT started_at, machine_id, ${named("subject")}, project, chart_id, revision, status, phase, states, snapshot,
          ${named("correlation_id")}, finished_at
   FROM sagascope.instance, ${COPIES} WHERE ${IS_MODEL} ORDER BY 1`,
];

const model = orderData(1);
const serverUrl = process.env.DATABASE_URL ?? "";
const startedAt = new Date();
const databases = openDatabases(serverUrl);
const database = await databases.create();
const pool = new pg.Pool({ connectionString: database.url, max: 1, options: "-c jit=off" });
const capture = captureStatements(pool);
try {
  await runModel();
  const sizes = [];
  let orders = 0;
  for (const events of SIZES) {
    for (; orders * ENVELOPES < events; orders += AT_ONCE)
      for (const statement of COPY) await pool.query(statement, [orders, Object.values(model)]);
    await pool.query("ANALYZE");
    sizes.push({ events, ...(await measure(`${model.order}.${(orders + AT_ONCE) / 2}`)) });
  }
  const ratio = Number(sizes[1]?.buffers) / Number(sizes[0]?.buffers);
  console.log({ sizes, ratio });
  const results = { startedAt, machine: await describeMachine(serverUrl), sizes, ratio };
  console.log(`written to ${writeResults(startedAt, "story", results)}`);
  if (ratio > RATIO_MAX) process.exitCode = 1;
} finally {
  await pool.end();
  await databases.drop(database.name);
  await databases.close();
}

async function runModel(): Promise<void> {
  const engine = await openBenchEngine(database.url, storyShop());
  const send = async (type: string, subject: string, data = {}): Promise<void> => {
    await engine.publish("partners", [{ type, subject, data }]);
    while ((await pool.query("SELECT FROM sagascope.delivery")).rows.length > 0) await sleep(20);
  };
  try {
    await engine.start();
    await send("place", model.order, model);
    await send("psp.authorized", model.payment);
    for (let scan = 0; scan < SCANS; scan += 1) await send("carrier.scanned", model.shipment);
    await send("carrier.delivered", model.shipment);
  } finally {
    await engine.close();
  }
}

async function measure(subject: string): Promise<{ statements: number; buffers: number }> {
  await readStory(fromPg(pool), subject); // caches the charts
  capture.begin();
  const { envelopes, isCut } = await readStory(fromPg(pool), subject);
  const statements = capture.end();
  if (envelopes.length !== ENVELOPES || isCut)
    throw new Error(`the story has ${envelopes.length} envelopes`);
  let buffers = 0;
  for (const { text, values } of statements) {
    const { rows } = await pool.query(`EXPLAIN (ANALYZE, BUFFERS, FORMAT JSON) ${text}`, [
      ...values,
    ]);
    const { Plan, Planning } = rows[0]["QUERY PLAN"][0];
    for (const part of [Plan, Planning])
      buffers += part["Shared Hit Blocks"] + part["Shared Read Blocks"];
  }
  return { statements: statements.length, buffers };
}
