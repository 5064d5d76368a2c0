/**
 * Measures the console's reads on a database filled by `bench/seed.ts`; see bench/README.md. `DATABASE_URL=… npx tsx
 * bench/reads.ts [--runs 20] [--only search,list] [--matching 503,order-4242]`
 */
import { loadavg } from "node:os";
import { parseArgs } from "node:util";
import { makePrisma } from "@sagascope/database";
import pg from "pg";
import { describeMachine, writePlans, writeResults } from "./comparison/write-results.ts";
import { watchBackends } from "./reading/backend-cpu.ts";
import { captureStatements } from "./reading/captured-statements.ts";
import { type MeasuredRead, measuredReads } from "./reading/measured-reads.ts";
import { envelopeId } from "./seeding/seed-statements.ts";

const { values } = parseArgs({
  options: {
    runs: { type: "string", default: "20" },
    only: { type: "string" },
    matching: { type: "string" },
  },
});
const RUNS = Number(values.runs);
const CONNECTIONS = 10; // the same pool size as the console

interface Figure {
  readonly kind: string;
  readonly what: string;
  readonly medianMs: number;
  readonly p95Ms: number;
  /** CPU time per read, in the server and in this process. */
  readonly serverMs: number | undefined;
  readonly hereMs: number;
}

const pool = new pg.Pool({
  connectionString: process.env.DATABASE_URL,
  max: CONNECTIONS,
  idleTimeoutMillis: 0, // keep connections open, because a session's CPU time can be read only while it is open
});
const usedByServer = watchBackends(pool);
const capture = captureStatements(pool);
const handles = { prisma: makePrisma(pool), pool };
const plans: string[] = [];

async function measure(read: MeasuredRead): Promise<Figure> {
  await read.run(handles); // warm-up, because the first read comes from disk
  const times: number[] = [];
  const server = usedByServer();
  const here = process.cpuUsage();
  for (let run = 0; run < RUNS; run += 1) {
    const startedAt = performance.now();
    await read.run(handles);
    times.push(performance.now() - startedAt);
  }
  const used = process.cpuUsage(here);
  const serverAfter = usedByServer();
  times.sort((one, other) => one - other);
  const at = (share: number) => Math.round(times[Math.ceil(times.length * share) - 1] ?? 0);
  const each = (ms: number) => Number((ms / RUNS).toFixed(1));
  return {
    kind: read.kind,
    what: read.what,
    medianMs: at(0.5),
    p95Ms: at(0.95),
    serverMs:
      server === undefined || serverAfter === undefined ? undefined : each(serverAfter - server),
    hereMs: each((used.user + used.system) / 1_000),
  };
}

async function explain(read: MeasuredRead): Promise<void> {
  capture.begin();
  await read.run(handles);
  for (const { text, values: given } of capture.end()) {
    if (!/^\s*(SELECT|WITH)/i.test(text)) continue;
    const { rows } = await pool.query(`EXPLAIN (ANALYZE, BUFFERS, COSTS OFF, TIMING OFF) ${text}`, [
      ...given,
    ]);
    const plan = rows.map((row) => row["QUERY PLAN"]).join("\n");
    plans.push(`## ${read.kind}: ${read.what}`, "", plan, "");
  }
}

const { rows: seeded } = await pool.query(
  `SELECT relname AS table, reltuples::bigint::text AS rows FROM pg_class
   WHERE relnamespace = 'sagascope'::regnamespace AND relname IN ('instance', 'event', 'dead_letter', 'effect', 'history')`,
);
const { rows: some } = await pool.query<{ id: string }>(`SELECT ${envelopeId("4242")} AS id`);
const reads = measuredReads(some[0]?.id ?? "").filter(
  ({ kind, what }) =>
    (values.only?.split(",").includes(kind) ?? true) &&
    (values.matching?.split(",").some((part) => what.includes(part)) ?? true),
);
const figures: Figure[] = [];
const loadBefore = loadavg();
for (const read of reads) {
  const figure = await measure(read);
  figures.push(figure);
  const server = figure.serverMs === undefined ? "" : `${figure.serverMs} ms in the server, `;
  console.log(
    `${figure.kind} ${figure.what}`.padEnd(70),
    `median ${figure.medianMs} ms, p95 ${figure.p95Ms} ms (${server}${figure.hereMs} ms in this process)`,
  );
}
// Every list's facet counts use the same statements, so explain only one of them.
const explained = reads.filter(({ kind, what }) => kind !== "facets" || what.endsWith("a filter"));
for (const read of explained) await explain(read);
await pool.end();

const at = new Date();
const machine = await describeMachine(process.env.DATABASE_URL);
const load = [loadBefore, loadavg()];
writeResults(at, "reads", { at, machine, load, seeded, runs: RUNS, figures });
writePlans(at, "reads", plans);
