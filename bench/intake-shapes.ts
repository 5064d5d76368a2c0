/**
 * Measures how fast an intake stores backlogs of several shapes, compared with the broker's plain client inserting
 * batches; see bench/README.md. `DATABASE_URL=… node --import ./apps/worker/bin/typescript.mjs bench/intake-shapes.ts
 * [kafka] [rabbitmq] [nats] [redis] [--rounds 3] [--messages 100000] [--seconds 4] [--prefetch 32]`
 */
import { setTimeout as sleep } from "node:timers/promises";
import { parseArgs } from "node:util";
import { createEnvelope, defineProject, encodeEnvelope } from "@sagascope/core";
import pg from "pg";
import {
  type OwnKafka,
  startOwnKafka,
} from "../packages/core/src/testing/fixtures/brokers/own-kafka.ts";
import { testKafka } from "../packages/core/src/testing/fixtures/brokers/test-kafka.ts";
import {
  type Backlog,
  type Message,
  openKafkaBacklog,
  openQueueBacklog,
} from "./brokering/backlogs.ts";
import { BROKERS } from "./brokering/bench-brokers.ts";
import { openDatabases } from "./comparison/databases.ts";
import { countOf } from "./comparison/options.ts";
import { type Spread, spreadOf } from "./comparison/statistics.ts";
import { describeMachine, writeResults } from "./comparison/write-results.ts";
import { openBenchEngine } from "./contenders/bench-engine.ts";

interface Shape {
  readonly name: string;
  readonly subjects: number;
  /** Kafka's partitions. The other brokers have their default shards. */
  readonly partitions: number;
  readonly paddingBytes?: number;
  /** The backlog's size, as a fraction of `--messages`. */
  readonly share?: number;
}

const FEW_SUBJECTS: readonly Shape[] = [
  { name: "20 subjects", subjects: 20, partitions: 16 },
  { name: "1 subject", subjects: 1, partitions: 1 },
];
const KAFKA_SHAPES: readonly Shape[] = [
  { name: "2,000 subjects, 16 partitions", subjects: 2_000, partitions: 16 },
  {
    name: "2,000 subjects, 1 partition, 2 kB",
    subjects: 2_000,
    partitions: 1,
    paddingBytes: 2_000,
    share: 0.3,
  },
  ...FEW_SUBJECTS,
];
/** The other brokers' backlogs are smaller, because they are filled again for each run. */
const QUEUE_SHARE = 0.1;
const SAMPLE_INTERVAL_MS = 20;
const FIRST_ROW_TIMEOUT_MS = 60_000;
const TOPIC = "received";

const { DATABASE_URL } = process.env;
if (DATABASE_URL === undefined)
  throw new Error("set DATABASE_URL to a server on which a database can be created");
const text = { type: "string" } as const;
const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { rounds: text, messages: text, seconds: text, prefetch: text },
});
const rounds = countOf("rounds", values.rounds ?? "3");
const messages = countOf("messages", values.messages ?? "100000");
const seconds = countOf("seconds", values.seconds ?? "4");
const prefetch = values.prefetch === undefined ? undefined : countOf("prefetch", values.prefetch);
const known = ["kafka", ...Object.keys(BROKERS)];
const chosen = positionals.length > 0 ? positionals : known;
for (const name of chosen)
  if (!known.includes(name)) throw new Error(`unknown broker '${name}'; use ${known.join(", ")}`);

const startedAt = new Date();
const databases = openDatabases(DATABASE_URL);
const database = await databases.create();
const pool = new pg.Pool({ connectionString: database.url, max: 2 });
let kafka: OwnKafka | undefined;
try {
  await pool.query("CREATE TABLE plain_event (seq bigserial PRIMARY KEY, envelope json NOT NULL)");
  const summary: Record<string, Spread> = {};
  for (const name of chosen) {
    const queue = BROKERS[name];
    if (queue === undefined) kafka = await startOwnKafka();
    for (const shape of queue === undefined ? KAFKA_SHAPES : FEW_SUBJECTS) {
      const total = Math.ceil(messages * (queue === undefined ? (shape.share ?? 1) : QUEUE_SHARE));
      const all = createMessages(shape, total);
      const backlog =
        queue === undefined
          ? await openKafkaBacklog(testKafka(kafka as OwnKafka), shape.partitions, all)
          : openQueueBacklog(queue, all, prefetch);
      const what = `${name}, ${shape.name}`;
      const results = await compare(what, backlog, total).finally(backlog.close);
      summary[`${what}: Sagascope per second`] = spreadOf(results.map(({ ours }) => ours));
      summary[`${what}: plain client per second`] = spreadOf(results.map(({ plain }) => plain));
      summary[`${what}: ratio`] = spreadOf(results.map(({ ours, plain }) => ours / plain));
    }
    await kafka?.stop();
    kafka = undefined;
  }
  console.table(summary);
  const machine = await describeMachine(DATABASE_URL);
  const results = { startedAt, machine, rounds, messages, seconds, prefetch, summary };
  const name = prefetch === undefined ? "intake-shapes" : "intake-shapes-prefetch";
  console.log(`written to ${writeResults(startedAt, name, results)}`);
} finally {
  await kafka?.stop();
  await pool.end();
  await databases.drop(database.name);
  await databases.close();
}

/** Run both consumers in alternating order, after a round that warms them up. */
async function compare(what: string, backlog: Backlog, total: number) {
  const results: { readonly ours: number; readonly plain: number }[] = [];
  for (let round = 0; round <= rounds; round += 1) {
    const result =
      round % 2 === 0
        ? { ours: await runIntake(backlog, total), plain: await runPlain(backlog, total) }
        : { plain: await runPlain(backlog, total), ours: await runIntake(backlog, total) };
    console.error(what, round === 0 ? "warm-up" : `round ${round}`, JSON.stringify(result));
    if (round > 0) results.push(result);
  }
  return results;
}

/** Measure one worker with default settings, whose events have no subscriber. */
async function runIntake(backlog: Backlog, total: number): Promise<number> {
  const { broker, from, remove } = await backlog.forIntake();
  const project = defineProject({
    name: "bench",
    topics: [{ name: TOPIC, onUnknown: "ignore" }],
    intakes: [{ broker, from, topic: TOPIC }],
    relays: [{ name: "unused", topic: TOPIC, types: ["never"], async publish() {} }],
  });
  const engine = await openBenchEngine(database.url, project);
  try {
    await pool.query("TRUNCATE sagascope.event, sagascope.delivery CASCADE");
    const [perSecond] = await Promise.all([measure("sagascope.event", total), engine.start()]);
    return perSecond;
  } finally {
    await engine.close();
    await broker.close();
    await remove();
  }
}

async function runPlain(backlog: Backlog, total: number): Promise<number> {
  await pool.query("TRUNCATE plain_event");
  const stop = await backlog.drainPlain((bodies) =>
    pool.query("INSERT INTO plain_event (envelope) SELECT unnest($1::json[])", [bodies]),
  );
  return measure("plain_event", total).finally(stop);
}

/** Rows per second, from a table's first rows until it has them all or `--seconds` have passed. */
async function measure(table: string, total: number): Promise<number> {
  const sample = async () => {
    await sleep(SAMPLE_INTERVAL_MS);
    const count = `SELECT coalesce(max(seq) - min(seq) + 1, 0)::int AS rows FROM ${table}`;
    const { rows } = await pool.query<{ rows: number }>(count);
    return { rows: rows[0]?.rows ?? 0, atMs: performance.now() };
  };
  const deadlineMs = performance.now() + FIRST_ROW_TIMEOUT_MS;
  let first = await sample();
  while (first.rows === 0 && first.atMs < deadlineMs) first = await sample();
  if (first.rows === 0) throw new Error(`nothing was stored in ${table}`);
  if (first.rows >= total) throw new Error("the backlog is too small to time; raise --messages");
  let last = first;
  while (last.rows < total && last.atMs - first.atMs < seconds * 1_000) last = await sample();
  return Math.round(((last.rows - first.rows) * 1_000) / (last.atMs - first.atMs));
}

function createMessages({ subjects, paddingBytes = 0 }: Shape, total: number): readonly Message[] {
  const pad = "x".repeat(paddingBytes);
  return Array.from({ length: total }, (_, n) => {
    const subject = `s-${n % subjects}`;
    const envelope = createEnvelope({
      type: "counted",
      source: "/bench",
      subject,
      data: { n, pad },
    });
    return { subject, body: encodeEnvelope(envelope) };
  });
}
