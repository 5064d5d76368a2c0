/**
 * Counts the buffers that the open Incidents page reads during a large incident; see bench/README.md.
 * `DATABASE_URL=… npx tsx bench/reading/first-screen.ts [--keep] [--statements] [--refreshes 10] [CASE…]`
 */
import { parseArgs } from "node:util";
import pg from "pg";
import { openDatabases } from "../comparison/databases.ts";
import { describeMachine, writeResults } from "../comparison/write-results.ts";
import { runModels, seedCompleted, seedIncident } from "../seeding/seed-incident.ts";
import { openFirstScreen, type Viewers } from "./measure-refreshes.ts";

const PAUSED = 30_000;
const AVERAGE_MAX = 25_000;
const STATEMENTS_SHOWN = 15;

/** Each database starts as a copy of the one before it. */
const SEEDS = {
  async unvacuumed(pool: pg.Pool, url: string) {
    await runModels(url);
    await seedCompleted(pool, 234_000);
    await pool.query("VACUUM");
    await seedIncident(pool, PAUSED);
    await pool.query("ANALYZE");
  },
  "300k": (pool: pg.Pool) => pool.query("VACUUM"),
  async million(pool: pg.Pool) {
    await seedCompleted(pool, 700_000);
    await pool.query("VACUUM ANALYZE sagascope.instance, sagascope.work_count");
  },
};

const CASES: Readonly<Record<string, Viewers & { readonly seed: keyof typeof SEEDS }>> = {
  "300k": { seed: "300k", tabs: 1 },
  "300k-tabs": { seed: "300k", tabs: 10 },
  unvacuumed: { seed: "unvacuumed", tabs: 1 },
  million: { seed: "million", tabs: 1 },
  "million-tabs": { seed: "million", tabs: 10 },
  "million-role": { seed: "million", tabs: 1, machines: ["order"] },
};

const flag = { type: "boolean" } as const;
const { values, positionals: asked } = parseArgs({
  allowPositionals: true,
  options: { keep: flag, statements: flag, refreshes: { type: "string" } },
});
const refreshes = Number(values.refreshes ?? 10);
if (!(refreshes >= 1)) throw new Error("--refreshes must be at least 1");
const unknown = asked.find((name) => !(name in CASES));
if (unknown) throw new Error(`there is no case '${unknown}'; use ${Object.keys(CASES).join(", ")}`);
const serverUrl = process.env.DATABASE_URL;
if (!serverUrl) throw new Error("set DATABASE_URL to a server on which databases can be created");

const startedAt = new Date();
const databases = openDatabases(serverUrl);
const nameOf = (seed: string) => `sagascope_bench_screen_${seed}`;

/** The URL of a seeded database. */
async function prepare(wanted: string): Promise<string> {
  let template: string | undefined;
  for (const [name, seed] of Object.entries(SEEDS)) {
    const url = await databases.reuse(nameOf(name), template, async (connectionString) => {
      console.error(`seeding ${nameOf(name)}`);
      const pool = new pg.Pool({ connectionString, max: 1 });
      await seed(pool, connectionString).finally(() => pool.end());
    });
    if (name === wanted) return url;
    template = nameOf(name);
  }
  throw new Error(`there is no seed '${wanted}'`);
}

const results = [];
try {
  for (const [name, { seed, ...viewers }] of Object.entries(CASES)) {
    if (asked.length > 0 && !asked.includes(name)) continue;
    const screen = openFirstScreen(await prepare(seed), viewers);
    try {
      if (values.statements) {
        for (const refresh of ["first", "second"]) {
          console.log(`${name}, ${refresh} refresh`);
          for (const { buffers, text } of (await screen.listStatements()).slice(
            0,
            STATEMENTS_SHOWN,
          ))
            console.log(`${buffers}\t${text.trim().replace(/\s+/g, " ").slice(0, 150)}`);
        }
        continue;
      }
      const buffers = await screen.measure(refreshes);
      const average = Math.round(buffers.reduce((sum, one) => sum + one) / buffers.length);
      const most = Math.max(...buffers);
      console.log(`${name}: ${average} buffers per refresh on average, ${most} at most`);
      results.push({ name, average, most, buffers });
      if (average > AVERAGE_MAX) process.exitCode = 1;
    } finally {
      await screen.close();
    }
  }
} finally {
  if (!values.keep) for (const seed of Object.keys(SEEDS)) await databases.drop(nameOf(seed));
  await databases.close();
}

if (results.length > 0) {
  const machine = await describeMachine(serverUrl);
  const what = ["first-screen", ...asked].join("-");
  console.log(`written to ${writeResults(startedAt, what, { startedAt, machine, results })}`);
}
