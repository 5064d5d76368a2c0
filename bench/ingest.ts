/**
 * HTTP ingest, one event per request, against a bare `node:http` server with one INSERT per request; see bench/README.md.
 * `DATABASE_URL=… npx tsx bench/ingest.ts [--rounds 5] [--seconds 5] [--connections 50]`
 */
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";
import { createApiToken } from "@sagascope/core/internal";
import { fromPg } from "@sagascope/core/postgres";
import { openDatabases } from "./comparison/databases.ts";
import { countOf } from "./comparison/options.ts";
import { spreadOf } from "./comparison/statistics.ts";
import { describeMachine, writeResults } from "./comparison/write-results.ts";
import { type BenchServer, startConsole, startServer } from "./contenders/bench-console.ts";
import { openBenchEngine } from "./contenders/bench-engine.ts";
import { benchProject } from "./contenders/bench-project.ts";
import { sendEvents } from "./ingest/send-events.ts";
import { openServerCpu } from "./server-cpu.ts";

const BARE_SERVER = fileURLToPath(new URL("ingest/bare-server.ts", import.meta.url));

interface Run {
  readonly accepted: number;
  readonly perSecond: number;
  /** Per request. */
  readonly serverCpuUs: number;
  readonly databaseCpuUs: number;
}

const { DATABASE_URL } = process.env;
if (DATABASE_URL === undefined)
  throw new Error("set DATABASE_URL to a server to create a database on");
const text = { type: "string" } as const;
const { values } = parseArgs({ options: { rounds: text, seconds: text, connections: text } });
const rounds = countOf("rounds", values.rounds ?? "5");
const load = {
  seconds: countOf("seconds", values.seconds ?? "5"),
  connections: countOf("connections", values.connections ?? "50"),
};

const startedAt = new Date();
const databases = openDatabases(DATABASE_URL);
const database = await databases.create();
// The engine is never started: each event gets a delivery, and no worker competes for the CPU.
const engine = await openBenchEngine(
  database.url,
  benchProject(async () => {}),
);
const servers: BenchServer[] = [];
try {
  const request = { name: "bench", scopes: ["ingest"], createdBy: "bench" } as const;
  const { token } = await createApiToken(fromPg(engine.pool), request);
  const databaseCpu = await openServerCpu(engine.pool);
  const ours = await startConsole(database.url);
  servers.push(ours);
  const env = { ...process.env, DATABASE_URL: database.url };
  const bare = await startServer((port) => ["--import", "tsx", BARE_SERVER, String(port)], env);
  servers.push(bare);

  const run = async ({ port, cpuSeconds }: BenchServer): Promise<Run> => {
    const before = { ms: performance.now(), server: cpuSeconds(), database: databaseCpu() ?? 0 };
    const accepted = await sendEvents({ ...load, port, token });
    return {
      accepted,
      perSecond: Math.round((accepted * 1_000) / (performance.now() - before.ms)),
      serverCpuUs: Math.round(((cpuSeconds() - before.server) * 1e6) / accepted),
      databaseCpuUs: Math.round((((databaseCpu() ?? 0) - before.database) * 1e6) / accepted),
    };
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

async function requireStored(accepted: number): Promise<void> {
  const { rows } = await engine.pool.query<{ stored: number }>(
    "SELECT count(*)::int AS stored FROM sagascope.delivery",
  );
  if (rows[0]?.stored !== accepted) {
    throw new Error(`${accepted} events were accepted, but ${rows[0]?.stored} have a delivery`);
  }
}
