/**
 * Measures the throughput from a broker's backlog to committed steps, compared with that broker's plain client running
 * one INSERT per message; see bench/README.md. `DATABASE_URL=… node --import ./apps/worker/bin/typescript.mjs
 * bench/intake.ts [rabbitmq] [nats] [redis] [--rounds 5] [--messages 10000] [--shards 16] [--prefetch 1]`
 */
import { randomUUID } from "node:crypto";
import { parseArgs } from "node:util";
import { createEnvelope, encodeEnvelope } from "@sagascope/core";
import pg from "pg";
import { type BenchBroker, BROKERS } from "./brokering/bench-brokers.ts";
import { inChunks } from "./brokering/plain-consumers.ts";
import { removeBrokerTopic } from "./brokering/remove-broker-topic.ts";
import { openDatabases } from "./comparison/databases.ts";
import { countOf } from "./comparison/options.ts";
import { type Spread, spreadOf } from "./comparison/statistics.ts";
import { describeMachine, writeResults } from "./comparison/write-results.ts";
import { createCountdown } from "./contenders/arrivals.ts";
import { openBenchEngine } from "./contenders/bench-engine.ts";
import { benchProject, COMMANDS, COUNT } from "./contenders/bench-project.ts";
import { openServerCpu } from "./server-cpu.ts";

const SUBJECTS = 2_000;
const INSERT = { name: "insert", text: "INSERT INTO plain_event (envelope) VALUES ($1)" };

interface Run {
  readonly perSecond: number;
  /** CPU microseconds per message, here and in the next field. */
  readonly consumerCpuUs: number;
  readonly databaseCpuUs: number;
}

const { DATABASE_URL } = process.env;
if (DATABASE_URL === undefined)
  throw new Error("set DATABASE_URL to a server on which a database can be created");
const text = { type: "string" } as const;
const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { rounds: text, messages: text, shards: text, prefetch: text },
});
const rounds = countOf("rounds", values.rounds ?? "5");
const messages = countOf("messages", values.messages ?? "10000");
const shards = values.shards === undefined ? undefined : countOf("shards", values.shards);
const prefetch = values.prefetch === undefined ? undefined : countOf("prefetch", values.prefetch);
const chosen = (positionals.length > 0 ? positionals : Object.keys(BROKERS)).map((name) => {
  const broker = BROKERS[name];
  if (broker !== undefined) return { name, ...broker };
  throw new Error(`unknown broker '${name}'; use ${Object.keys(BROKERS).join(", ")}`);
});

const startedAt = new Date();
const databases = openDatabases(DATABASE_URL);
const database = await databases.create();
const pool = new pg.Pool({ connectionString: database.url, max: 10 });
const databaseCpu = await openServerCpu(pool);
try {
  await pool.query("CREATE TABLE plain_event (seq bigserial PRIMARY KEY, envelope json NOT NULL)");
  const summary: Record<string, Spread> = {};
  const measured: object[] = [];
  for (const { name, ...target } of chosen) {
    const results: { sagascope: Run; plain: Run }[] = [];
    for (let round = 0; round <= rounds; round += 1) {
      const result =
        round % 2 === 0
          ? { sagascope: await runEngine(target), plain: await runPlain(target) }
          : { plain: await runPlain(target), sagascope: await runEngine(target) };
      console.error(name, round === 0 ? "warm-up" : `round ${round}`, JSON.stringify(result));
      if (round > 0) results.push(result);
    }
    const over = (read: (ours: number, plain: number) => number): Spread =>
      spreadOf(results.map(({ sagascope, plain }) => read(sagascope.perSecond, plain.perSecond)));
    summary[`${name}: Sagascope per second`] = over((ours) => ours);
    summary[`${name}: plain client per second`] = over((_ours, plain) => plain);
    summary[`${name}: ratio`] = over((ours, plain) => ours / plain);
    measured.push({ broker: name, rounds: results });
  }
  console.table(summary);
  const machine = await describeMachine(DATABASE_URL);
  const results = { startedAt, machine, messages, shards, prefetch, summary, brokers: measured };
  const name =
    prefetch !== undefined ? "intake-prefetch" : shards !== undefined ? "intake-shards" : "intake";
  console.log(`written to ${writeResults(startedAt, name, results)}`);
} finally {
  await pool.end();
  await databases.drop(database.name);
  await databases.close();
}

/**
 * Measure one worker with default settings. Each message is stored as an event, and then causes a step with its
 * receipt, snapshot and history.
 */
async function runEngine({ url, open }: BenchBroker): Promise<Run> {
  const from = `bench-${randomUUID()}`;
  const broker = open({ url, shards, prefetch });
  const project = benchProject(async () => {}, [{ broker, from, topic: COMMANDS }]);
  const engine = await openBenchEngine(database.url, project);
  try {
    await inChunks(createBodies(), (body) => broker.publish(from, body));
    const before = await countSteps();
    const [run] = await Promise.all([
      time(engine.committed(1), engine.committed(messages)),
      engine.start(),
    ]);
    const steps = (await countSteps()) - before;
    if (steps !== messages) throw new Error(`${messages} messages caused ${steps} steps`);
    return run;
  } finally {
    await engine.close();
    await broker.close();
    await removeBrokerTopic(url, from, shards);
  }
}

async function runPlain({ url, openPlain }: BenchBroker): Promise<Run> {
  const queue = await openPlain(url, `bench-${randomUUID()}`);
  try {
    await queue.fill(createBodies());
    const [first, all] = [createCountdown(1), createCountdown(messages)];
    const run = time(first.reached, all.reached);
    await queue.consume(async (body) => {
      await pool.query({ values: [body], ...INSERT });
      first.count();
      all.count();
    });
    return await run;
  } finally {
    await queue.close();
  }
}

/**
 * Measure the time from the first commit to the last, which excludes connection setup for both Sagascope and the plain
 * client.
 */
async function time(first: Promise<void>, last: Promise<void>): Promise<Run> {
  await first;
  const before = { database: databaseCpu() ?? 0, own: process.cpuUsage(), ms: performance.now() };
  await last;
  const perSecond = Math.round((messages * 1_000) / (performance.now() - before.ms));
  const { user, system } = process.cpuUsage(before.own);
  return {
    perSecond,
    consumerCpuUs: Math.round((user + system) / messages),
    databaseCpuUs: Math.round((((databaseCpu() ?? 0) - before.database) * 1e6) / messages),
  };
}

function createBodies(): readonly string[] {
  const data = { amount: 1_250, currency: "EUR", note: "x".repeat(100) };
  return Array.from({ length: messages }, (_body, index) => {
    const subject = `account-${index % SUBJECTS}`;
    return encodeEnvelope(createEnvelope({ type: COUNT, subject, source: "/bench", data }));
  });
}

async function countSteps(): Promise<number> {
  const { rows } = await pool.query<{ n: number }>(
    "SELECT count(*)::int AS n FROM sagascope.history",
  );
  return rows[0]?.n ?? 0;
}
