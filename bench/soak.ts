/**
 * Measures whether a worker's memory, step rate and table sizes drift under a steady load with retention on; see
 * bench/README.md. `DATABASE_URL=… npx tsx bench/soak.ts [--minutes 30] [--rate 20]`
 */
import { fork } from "node:child_process";
import { once } from "node:events";
import { loadavg } from "node:os";
import { setTimeout } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";
import { openDatabases } from "./comparison/databases.ts";
import { describeMachine, writeResults } from "./comparison/write-results.ts";
import { type BenchEngine, openBenchEngine } from "./contenders/bench-engine.ts";
import { COMMANDS } from "./contenders/bench-project.ts";
import { growthProject } from "./growth/growth-project.ts";
import { KEEP_MS, PARTITION_BY_MINUTE } from "./growth/short-retention.ts";
import type { SoakReadings } from "./growth/soak-worker.ts";

const WORKER = fileURLToPath(new URL("growth/soak-worker.ts", import.meta.url));
const AS_WORKER = new URL("../apps/worker/bin/typescript.mjs", import.meta.url).href;
const TICKS_PER_SECOND = 2;
const TABLES = `
  SELECT coalesce(pg_partition_root(relid), relid::regclass)::text AS name, sum(pg_total_relation_size(relid))::float8 AS bytes
  FROM pg_stat_user_tables GROUP BY 1 HAVING sum(pg_total_relation_size(relid)) > 200000 ORDER BY 1`;
const COUNTS = `
  SELECT (SELECT count(*)::int FROM sagascope.instance) AS instances, (SELECT count(*)::int FROM sagascope.delivery) AS backlog,
         (SELECT count(*)::int FROM sagascope.dead_letter) AS "deadLetters",
         pg_database_size(current_database())::float8 / 1e6 AS "databaseMb"`;

const { values } = parseArgs({
  options: {
    minutes: { type: "string", default: "30" },
    rate: { type: "string", default: "20" }, // sagas per second
  },
});
const [minutes, rate] = [Number(values.minutes), Number(values.rate)];
if (!(minutes >= 1 && rate > 0)) throw new Error("--minutes and --rate must be positive numbers");
const { DATABASE_URL } = process.env;
if (DATABASE_URL === undefined)
  throw new Error("set DATABASE_URL to a server on which databases can be created");
const interrupt = new AbortController();
const { signal } = interrupt;
for (const name of ["SIGINT", "SIGTERM"]) process.once(name, () => interrupt.abort());

/** Start sagas at a fixed rate, regardless of the worker's progress. Half of them are XState machines with timeouts. */
async function startSagas(application: BenchEngine, from: number, to: number): Promise<void> {
  const messages = Array.from({ length: to - from }, (_, at) => ({
    type: (from + at) % 2 === 0 ? "quick" : "timed",
    subject: `order-${from + at}`,
    data: {},
  }));
  await application.publish(COMMANDS, messages);
}

async function soak(databaseUrl: string, application: BenchEngine): Promise<readonly object[]> {
  const { rows: settings } = await application.pool.query("SHOW autovacuum");
  if (settings[0]?.autovacuum !== "on") throw new Error("turn on autovacuum, or every table grows");
  await application.pool.query(PARTITION_BY_MINUTE);
  const worker = fork(WORKER, [databaseUrl], { execArgv: ["--expose-gc", "--import", AS_WORKER] });
  worker.once("exit", () => interrupt.abort());
  const read = async (): Promise<SoakReadings> => {
    worker.send("read");
    return (await once(worker, "message", { signal }))[0];
  };
  try {
    await once(worker, "message", { signal });
    const samples: object[] = [];
    let last = await read();
    const startedAt = performance.now();
    const sagasAt = (tick: number) => Math.floor((tick * rate) / TICKS_PER_SECOND);
    for (let tick = 1; tick <= minutes * 60 * TICKS_PER_SECOND; tick += 1) {
      await startSagas(application, sagasAt(tick - 1), sagasAt(tick));
      const dueAt = startedAt + (tick * 1_000) / TICKS_PER_SECOND;
      await setTimeout(Math.max(0, dueAt - performance.now()), undefined, { signal });
      if (tick % (60 * TICKS_PER_SECOND) !== 0) continue;
      const now = await read();
      const sample = {
        minute: samples.length + 1,
        heapMb: now.heapBytes / 1e6,
        heapReservedMb: now.heapReservedBytes / 1e6,
        rssMb: now.rssBytes / 1e6,
        stepsPerSecond: (now.steps - last.steps) / 60,
        cpuMicrosPerStep: (now.cpuMicros - last.cpuMicros) / (now.steps - last.steps),
        ...(await application.pool.query(COUNTS)).rows[0],
        load: loadavg()[0],
      };
      const figures = Object.entries(sample).map(([name, n]) => `${name} ${+Number(n).toFixed(1)}`);
      console.log(figures.join(", "));
      const { rows } = await application.pool.query(TABLES);
      const tableBytes = Object.fromEntries(rows.map(({ name, bytes }) => [name, bytes]));
      samples.push({ ...sample, tableBytes });
      last = now;
    }
    return samples;
  } finally {
    worker.kill();
  }
}

const startedAt = new Date();
const machine = await describeMachine(DATABASE_URL);
const databases = openDatabases(DATABASE_URL);
const database = await databases.create();
try {
  const application = await openBenchEngine(database.url, growthProject(KEEP_MS));
  const samples = await soak(database.url, application).finally(() => application.close());
  const results = { startedAt, machine, rate, keepMs: KEEP_MS, samples };
  console.log(`written to ${writeResults(startedAt, "soak", results)}`);
} finally {
  await databases.drop(database.name);
  await databases.close();
}
