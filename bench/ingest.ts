/**
 * Compares HTTP ingest, one event per request, with a bare `node:http` server that runs one INSERT per request; see
 * bench/README.md. `DATABASE_URL=… npx tsx bench/ingest.ts [--rounds 5] [--seconds 5] [--connections 50] [--no-worker]`
 */

import { fork } from "node:child_process";
import { once } from "node:events";
import { setTimeout as sleep } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";
import { createApiToken } from "@sagascope/core/internal";
import { fromPg } from "@sagascope/core/postgres";
import { openDatabases } from "./comparison/databases.ts";
import { countOf } from "./comparison/options.ts";
import { AS_WORKER } from "./comparison/run-trial.ts";
import { spreadOf } from "./comparison/statistics.ts";
import { describeMachine, writeResults } from "./comparison/write-results.ts";
import { type BenchServer, startConsole, startServer } from "./contenders/bench-console.ts";
import { openBenchEngine } from "./contenders/bench-engine.ts";
import { benchProject } from "./contenders/bench-project.ts";
import { stopperOf } from "./contenders/child-servers.ts";
import { sendEvents } from "./ingest/send-events.ts";
import { openServerCpu, secondsOf } from "./server-cpu.ts";

const BARE_SERVER = fileURLToPath(new URL("ingest/bare-server.ts", import.meta.url));
const WORKER = fileURLToPath(new URL("workers/worker-process.ts", import.meta.url));
const DRAIN_MAX_MS = 60_000;

interface Run {
  readonly accepted: number;
  readonly perSecond: number;
  /** Events that the worker had not handled when the last request was answered. */
  readonly backlog: number;
  /** CPU microseconds per request, here and in the next two fields. */
  readonly workerCpuUs: number;
  readonly serverCpuUs: number;
  readonly databaseCpuUs: number;
}

const { DATABASE_URL } = process.env;
if (DATABASE_URL === undefined)
  throw new Error("set DATABASE_URL to a server on which a database can be created");
const text = { type: "string" } as const;
const { values } = parseArgs({
  options: { rounds: text, seconds: text, connections: text, "no-worker": { type: "boolean" } },
});
const hasWorker = values["no-worker"] !== true;
const rounds = countOf("rounds", values.rounds ?? "5");
const load = {
  seconds: countOf("seconds", values.seconds ?? "5"),
  connections: countOf("connections", values.connections ?? "50"),
};

const startedAt = new Date();
const databases = openDatabases(DATABASE_URL);
const database = await databases.create();
// This engine only registers the project. The worker has a process of its own.
const engine = await openBenchEngine(
  database.url,
  benchProject(async () => {}),
);
const worker = hasWorker
  ? fork(WORKER, [database.url], { execArgv: ["--import", AS_WORKER] })
  : undefined;
const workerCpu = (): number => (worker?.pid === undefined ? 0 : secondsOf(worker.pid));
const servers: Pick<BenchServer, "stop">[] = worker ? [{ stop: stopperOf(worker) }] : [];
try {
  if (worker) await once(worker, "message");
  const request = { name: "bench", scopes: ["ingest"], createdBy: "bench" } as const;
  const { token } = await createApiToken(fromPg(engine.pool), request);
  const databaseCpu = await openServerCpu(engine.pool);
  const ours = await startConsole(database.url);
  servers.push(ours);
  const env = { ...process.env, DATABASE_URL: database.url };
  const bare = await startServer((port) => ["--import", "tsx", BARE_SERVER, String(port)], env);
  servers.push(bare);

  const run = async ({ port, cpuSeconds }: BenchServer): Promise<Run> => {
    const before = {
      worker: workerCpu(),
      server: cpuSeconds(),
      database: databaseCpu() ?? 0,
      ms: performance.now(),
    };
    const accepted = await sendEvents({ ...load, port, token });
    const measured = {
      accepted,
      perSecond: Math.round((accepted * 1_000) / (performance.now() - before.ms)),
      serverCpuUs: Math.round(((cpuSeconds() - before.server) * 1e6) / accepted),
      databaseCpuUs: Math.round((((databaseCpu() ?? 0) - before.database) * 1e6) / accepted),
      workerCpuUs: Math.round(((workerCpu() - before.worker) * 1e6) / accepted),
      backlog: await countRows("delivery"),
    };
    if (hasWorker) await awaitDrained();
    return measured;
  };

  const results: { sagascope: Run; bare: Run }[] = [];
  for (let round = 0; round <= rounds; round += 1) {
    const result =
      round % 2 === 0
        ? { sagascope: await run(ours), bare: await run(bare) }
        : { bare: await run(bare), sagascope: await run(ours) };
    console.error(round === 0 ? "warm-up" : `round ${round}`, JSON.stringify(result));
    results.push(result);
  }
  await requireStored(results.reduce((sum, { sagascope }) => sum + sagascope.accepted, 0));

  const measured = results.slice(1);
  const summary = {
    sagascopePerSecond: spreadOf(measured.map(({ sagascope }) => sagascope.perSecond)),
    barePerSecond: spreadOf(measured.map(({ bare }) => bare.perSecond)),
    ratio: spreadOf(measured.map(({ sagascope, bare }) => sagascope.perSecond / bare.perSecond)),
  };
  console.table(summary);
  const machine = await describeMachine(DATABASE_URL);
  const file = writeResults(startedAt, "ingest", {
    startedAt,
    machine,
    load,
    hasWorker,
    summary,
    rounds: measured,
  });
  console.log(`written to ${file}`);
} finally {
  await Promise.all(servers.map((server) => server.stop()));
  await engine.close();
  await databases.drop(database.name);
  await databases.close();
}

/** Wait for the worker to finish its backlog, so that it takes no CPU while the bare server is measured. */
async function awaitDrained(): Promise<void> {
  const endsAtMs = performance.now() + DRAIN_MAX_MS;
  while ((await countRows("delivery")) > 0) {
    if (performance.now() > endsAtMs) throw new Error("the worker did not drain its backlog");
    await sleep(100);
  }
}

async function requireStored(accepted: number): Promise<void> {
  const table = hasWorker ? "history" : "delivery";
  const stored = await countRows(table);
  if (stored !== accepted) {
    throw new Error(`${accepted} events were accepted, but ${stored} have a ${table} row`);
  }
}

async function countRows(table: "delivery" | "history"): Promise<number> {
  const text = `SELECT count(*)::int AS n FROM sagascope.${table}`;
  return (await engine.pool.query<{ n: number }>(text)).rows[0]?.n ?? 0;
}
