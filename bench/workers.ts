/**
 * Measures the database cost of a transition with 1, 4 and 16 worker processes; see bench/README.md. `DATABASE_URL=…
 * npx tsx bench/workers.ts [--workers 1,4,16] [--transitions 100000]`
 */
import { fork } from "node:child_process";
import { once } from "node:events";
import { setTimeout as sleep } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";
import { createEnvelope } from "@sagascope/core";
import { fromPgPool, publishEvents } from "@sagascope/core/postgres";
import type pg from "pg";
import { openDatabases } from "./comparison/databases.ts";
import { countOf } from "./comparison/options.ts";
import { AS_WORKER } from "./comparison/run-trial.ts";
import { describeMachine, writeResults } from "./comparison/write-results.ts";
import { openBenchEngine } from "./contenders/bench-engine.ts";
import { benchProject, COMMANDS, COUNT_AND_PUBLISH } from "./contenders/bench-project.ts";
import { stopperOf } from "./contenders/child-servers.ts";
import { openServerCpu } from "./server-cpu.ts";
import { sampleSessions } from "./workers/sample-sessions.ts";

const WORKER = fileURLToPath(new URL("workers/worker-process.ts", import.meta.url));
const SUBJECTS = 8_000;
const PUBLISH_AT_ONCE = 1_000;
const BALANCE_MAX_MS = 120_000;

const FACTS = `
  SELECT pg_current_wal_lsn() - '0/0' AS "walBytes",
         pg_snapshot_xmax(pg_current_snapshot())::text AS transactions,
         (SELECT count(*) FROM sagascope.history) AS steps`;
const BALANCED = `
  SELECT count(*) = $1 AND sum(shards) = 64 AND max(shards) <= ceil(64.0 / $1) AS "isBalanced"
  FROM (SELECT count(*) AS shards FROM sagascope.lane_shard WHERE leased_until > now() GROUP BY owner) s`;

const { DATABASE_URL } = process.env;
if (DATABASE_URL === undefined)
  throw new Error("set DATABASE_URL to a server on which databases can be created");
const text = { type: "string" } as const;
const { values } = parseArgs({ options: { workers: text, transitions: text } });
const sizes = (values.workers ?? "1,4,16").split(",").map((size) => countOf("workers", size));
if (sizes.some((size) => size > 64)) throw new Error("--workers must be at most 64, one per shard");
const transitions = countOf("transitions", values.transitions ?? "100000");

const startedAt = new Date();
const databases = openDatabases(DATABASE_URL);
const runs = [];
for (const workers of sizes) runs.push(await measureWith(workers));
await databases.close();
console.table(runs.map(({ usByActivity, ...run }) => run));
const machine = await describeMachine(DATABASE_URL);
console.log(
  `written to ${writeResults(startedAt, "workers", { startedAt, machine, transitions, runs })}`,
);

async function measureWith(workers: number) {
  const database = await databases.create();
  const engine = await openBenchEngine(
    database.url,
    benchProject(async () => {}),
  );
  const stops: (() => Promise<void>)[] = [];
  try {
    for (let started = 0; started < workers; started += 1) {
      const child = fork(WORKER, [database.url], { execArgv: ["--import", AS_WORKER] });
      stops.push(stopperOf(child));
      await once(child, "message");
    }
    await awaitBalance(engine.pool, workers);
    await drain(engine.pool, SUBJECTS * 2); // creates the instances, and warms up
    await engine.pool.query("VACUUM (ANALYZE)");
    const run = { workers, ...(await drain(engine.pool, transitions)) };
    console.error(JSON.stringify(run));
    return run;
  } finally {
    await Promise.all(stops.map((stop) => stop()));
    await engine.close();
    await databases.drop(database.name);
  }
}

async function awaitBalance(pool: pg.Pool, workers: number): Promise<void> {
  const endsAtMs = performance.now() + BALANCE_MAX_MS;
  while (!(await pool.query(BALANCED, [workers])).rows[0].isBalanced) {
    if (performance.now() > endsAtMs)
      throw new Error(`${workers} workers did not share the shards`);
    await sleep(200);
  }
}

/** Commit a backlog all at once, and measure until it is drained. Figures are per transition. */
async function drain(pool: pg.Pool, size: number) {
  const databaseCpu = await openServerCpu(pool);
  const readFacts = async () => (await pool.query<Record<string, string>>(FACTS)).rows[0] ?? {};
  const before = await fromPgPool(pool).transaction("publish", async (sql) => {
    for (let from = 0; from < size; from += PUBLISH_AT_ONCE) {
      const envelopes = Array.from({ length: Math.min(PUBLISH_AT_ONCE, size - from) }, (_one, at) =>
        createEnvelope({
          type: COUNT_AND_PUBLISH,
          source: "/bench",
          subject: `account-${(from + at) % SUBJECTS}`,
          data: {},
        }),
      );
      await publishEvents(sql, { topic: COMMANDS, envelopes, direction: "received" });
    }
    return { facts: await readFacts(), cpu: databaseCpu(), ms: performance.now() };
  });
  const { msByActivity, connectionsMax } = await sampleSessions(pool, async () => {
    const { rowCount } = await pool.query(
      "SELECT id FROM sagascope.delivery ORDER BY id DESC LIMIT 1",
    );
    return rowCount === 0;
  });
  const seconds = (performance.now() - before.ms) / 1_000;
  const cpuSeconds = before.cpu === undefined ? undefined : (databaseCpu() ?? 0) - before.cpu;
  const after = await readFacts();
  const grown = (name: string): number => Number(after[name]) - Number(before.facts[name]);
  if (grown("steps") !== size) throw new Error(`${size} events caused ${grown("steps")} steps`);
  const us = (ms: number): number => Math.round((ms * 10_000) / size) / 10;
  const activities = Object.entries(msByActivity);
  const usOf = (pattern: RegExp): number =>
    us(activities.reduce((sum, [name, ms]) => sum + (pattern.test(name) ? ms : 0), 0));
  return {
    perSecond: Math.round(size / seconds),
    databaseCpuUs: cpuSeconds === undefined ? undefined : us(cpuSeconds * 1_000),
    sessionUs: usOf(/./),
    lockWaitUs: usOf(/^Lock:/),
    latchWaitUs: usOf(/^LWLock:(?!WALWrite)/i),
    walWaitUs: usOf(/^(LWLock:WALWrite|IO:WAL)/i),
    walBytes: Math.round(grown("walBytes") / size),
    perTransaction: Math.round(size / grown("transactions")),
    connectionsMax,
    usByActivity: Object.fromEntries(activities.map(([name, ms]) => [name, us(ms)])),
  };
}
