/**
 * Measures the database cost of a transition in examples/partitioned, with one database and with two; see
 * bench/README.md. It starts its own NATS and PostgreSQL servers. `npx tsx bench/partitions.ts [--transitions 20000]
 * [--rounds 3]`
 */
import { setTimeout as sleep } from "node:timers/promises";
import { parseArgs } from "node:util";
import { countOf } from "./comparison/options.ts";
import { describeProcessors, writeResults } from "./comparison/write-results.ts";
import { type Partitions, startPartitions } from "./partitions/start-partitions.ts";
import { openServerCpu } from "./server-cpu.ts";

const ACCOUNTS = 1_000;
const DRAIN_MAX_MS = 600_000;
/** PostgreSQL's defaults, instead of the test settings. */
const POSTGRES = ["fsync = on", "shared_buffers = 128MB", "wal_level = replica"];
const SETTINGS = { SAGASCOPE_HEARTBEAT_MS: "", SAGASCOPE_SESSION_GRACE_MS: "" };
const FACTS = `
  SELECT pg_current_wal_lsn() - '0/0' AS "walBytes", pg_snapshot_xmax(pg_current_snapshot())::text AS transactions,
         (SELECT count(*) FROM sagascope.history WHERE machine_id = 'account') AS steps`;

const text = { type: "string" } as const;
const { values } = parseArgs({ options: { transitions: text, rounds: text } });
const transitions = countOf("transitions", values.transitions ?? "20000");
const rounds = countOf("rounds", values.rounds ?? "3");

const startedAt = new Date();
const runs = [];
for (let round = 1; round <= rounds; round += 1) {
  for (const databases of [1, 2]) {
    const bank = await startPartitions(databases, { settings: SETTINGS, postgres: POSTGRES });
    try {
      await Promise.all(bank.deployments.map((one) => one.startWorker()));
      await drain(bank, "warm-up", ACCOUNTS * 2); // creates the instances
      for (const { pool } of bank.deployments) await pool.query("VACUUM (ANALYZE)");
      runs.push({ round, databases, ...(await drain(bank, "measured", transitions)) });
      console.error(JSON.stringify(runs.at(-1)));
    } finally {
      await bank.stop();
    }
  }
}
console.table(runs);
const results = { startedAt, processors: describeProcessors(), transitions, runs };
console.log(`written to ${writeResults(startedAt, "partitions", results)}`);

/** Publish deposits as fast as NATS stores them, and wait for their steps. Costs are summed over the databases, per transition. */
async function drain(bank: Partitions, name: string, size: number) {
  const pools = bank.deployments.map(({ pool }) => pool);
  const cpus = await Promise.all(pools.map(openServerCpu));
  const readCpu = (): number => sum(cpus.map((read) => read() ?? Number.NaN));
  const readFacts = () => Promise.all(pools.map(async (pool) => (await pool.query(FACTS)).rows[0]));
  const before = await readFacts();
  const [cpuBefore, startedAtMs] = [readCpu(), performance.now()];
  for (let from = 0; from < size; from += ACCOUNTS) {
    const sends = Array.from({ length: Math.min(ACCOUNTS, size - from) }, (_, at) =>
      bank.send("account.deposit", `account-${at}`, { cents: 1 }, `${name}-${from + at}`),
    );
    await Promise.all(sends);
  }
  const hasDeliveries = async (): Promise<boolean> => {
    const found = pools.map((pool) => pool.query("SELECT FROM sagascope.delivery LIMIT 1"));
    return (await Promise.all(found)).some(({ rowCount }) => rowCount !== 0);
  };
  while ((await bank.backlog()) > 0 || (await hasDeliveries())) {
    if (performance.now() - startedAtMs > DRAIN_MAX_MS) throw new Error("the backlog remains");
    await sleep(200);
  }
  const [cpuSeconds, ms] = [readCpu() - cpuBefore, performance.now() - startedAtMs];
  const after = await readFacts();
  const grown = (fact: string): number[] =>
    after.map((row, at) => Number(row[fact]) - Number(before[at][fact]));
  const steps = grown("steps");
  if (sum(steps) !== size) throw new Error(`${size} events caused ${sum(steps)} steps`);
  return {
    databaseCpuUs: Math.round((cpuSeconds * 1e6) / size),
    walBytes: Math.round(sum(grown("walBytes")) / size),
    transactions: Number((sum(grown("transactions")) / size).toFixed(2)),
    largestShare: Number((Math.max(...steps) / size).toFixed(2)),
    perSecond: Math.round((size * 1_000) / ms),
  };
}

function sum(numbers: readonly number[]): number {
  return numbers.reduce((total, one) => total + one, 0);
}
