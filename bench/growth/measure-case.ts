import { fork } from "node:child_process";
import { once } from "node:events";
import { setTimeout } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import pg from "pg";
import { type BenchEngine, openBenchEngine } from "../contenders/bench-engine.ts";
import type { Case, Run } from "./cases.ts";
import { openDelayProxy } from "./delay-proxy.ts";
import { growthProject } from "./growth-project.ts";
import type { WorkerReadings } from "./worker.ts";

const WORKER = fileURLToPath(new URL("worker.ts", import.meta.url));
const AS_WORKER = new URL("../../apps/worker/bin/typescript.mjs", import.meta.url).href;
const RUN_MAX_MS = 2_400_000;
const POLL_MS = 50;

/** The time, memory and storage that one measurement used. */
export interface Readings extends WorkerReadings {
  /** Rows and index entries that the server read in Sagascope's tables. Unlike time, it does not depend on the machine's load. */
  readonly rowsRead: number;
  /**
   * How much the tables and their indexes grew, not counting dead rows. For a case with seeded data, the seed is
   * included.
   */
  readonly storedBytes: number;
}

const ROWS_READ = `
  SELECT (SELECT sum(seq_tup_read) FROM pg_stat_user_tables) + (SELECT sum(idx_tup_read) FROM pg_stat_user_indexes) AS value`;
const STORED_BYTES = "SELECT sum(pg_total_relation_size(relid)) AS value FROM pg_stat_user_tables";
const OTHER_SESSIONS = `
  SELECT count(*) AS value FROM pg_stat_activity
  WHERE datname = current_database() AND pid <> pg_backend_pid() AND backend_type = 'client backend'`;
const UNFINISHED = `
  SELECT (SELECT count(*) FROM sagascope.dead_letter) + (SELECT count(*) FROM sagascope.delivery)
       + (SELECT count(*) FROM sagascope.effect WHERE status <> 'done') AS value`;

/** Measure each run of a case at one size, in an empty database. */
export async function measureCase(
  databaseUrl: string,
  measured: Case,
  size: number,
  signal: AbortSignal,
): Promise<readonly Readings[]> {
  const read = async (text: string) => Number((await query(databaseUrl, text))[0]?.value);
  /** Wait for all other sessions to close before reading, because sessions flush their statistics when they close. */
  const readRows = async () => {
    while ((await read(OTHER_SESSIONS)) > 0) await setTimeout(POLL_MS, undefined, { signal });
    return read(ROWS_READ);
  };
  await withEngine(databaseUrl, async () => undefined);
  let bytesBefore = await read(STORED_BYTES);
  await withEngine(databaseUrl, async (engine) => measured.seed?.(engine, size));
  const readings: Readings[] = [];
  for (const run of measured.runs) {
    await withEngine(databaseUrl, async (engine) => run.prepare?.(engine, size));
    await query(databaseUrl, "VACUUM (ANALYZE)");
    const rowsBefore = await readRows();
    const worker = await runWorker(databaseUrl, measured, run, size, signal);
    const rowsRead = (await readRows()) - rowsBefore;
    if ((await read(UNFINISHED)) > 0) throw new Error(`${measured.name} left work unfinished`);
    // Skip VACUUM FULL for a seeded case: the seeded rows are most of its database, and rewriting them would take most
    // of the benchmark's time.
    if (measured.seed === undefined) await query(databaseUrl, "VACUUM (FULL)");
    const bytes = await read(STORED_BYTES);
    readings.push({ ...worker, rowsRead, storedBytes: bytes - bytesBefore });
    if (measured.seed === undefined) bytesBefore = bytes;
  }
  return readings;
}

async function query(databaseUrl: string, text: string): Promise<readonly { value: string }[]> {
  const client = new pg.Client({ connectionString: databaseUrl });
  await client.connect();
  try {
    return (await client.query(text)).rows;
  } finally {
    await client.end();
  }
}

/** Run `use` with an engine that is not started, because this process only migrates, seeds and publishes. */
async function withEngine(
  databaseUrl: string,
  use: (engine: BenchEngine) => Promise<unknown>,
): Promise<void> {
  const engine = await openBenchEngine(databaseUrl, growthProject());
  try {
    await use(engine);
  } finally {
    await engine.close();
  }
}

async function runWorker(
  databaseUrl: string,
  measured: Case,
  run: Run,
  size: number,
  signal: AbortSignal,
): Promise<WorkerReadings> {
  const proxy = measured.isDelayed ? await openDelayProxy(databaseUrl, size) : undefined;
  const heap = measured.heapMb === undefined ? [] : [`--max-old-space-size=${measured.heapMb}`];
  try {
    const child = fork(WORKER, [proxy?.url ?? databaseUrl, measured.name, run.name, String(size)], {
      execArgv: ["--import", AS_WORKER, ...heap],
      timeout: RUN_MAX_MS,
      killSignal: "SIGKILL",
      signal,
    });
    let readings: WorkerReadings | undefined;
    child.once("message", (message) => {
      readings = message as WorkerReadings;
    });
    const [code, killedBy] = await once(child, "close");
    if (readings !== undefined) return readings;
    throw new Error(`the worker of ${measured.name} failed (${killedBy ?? `exit code ${code}`})`);
  } finally {
    proxy?.close();
  }
}
