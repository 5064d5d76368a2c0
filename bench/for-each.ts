/**
 * Measures the time of a saga's `forEach` step at two list lengths; see bench/README.md. `DATABASE_URL=… npx tsx
 * bench/for-each.ts`
 */
import { parseArgs } from "node:util";
import { defineProject, sagaBuilder } from "@sagascope/core";
import pg from "pg";
import { openDatabases } from "./comparison/databases.ts";
import { countOf } from "./comparison/options.ts";
import { spreadOf } from "./comparison/statistics.ts";
import { describeMachine, writeResults } from "./comparison/write-results.ts";
import { openBenchEngine } from "./contenders/bench-engine.ts";

const { values } = parseArgs({
  options: {
    rounds: { type: "string", default: "3" },
    items: { type: "string", default: "10000" },
    concurrency: { type: "string", default: "50" },
  },
});
const roundCount = countOf("rounds", values.rounds);
const long = countOf("items", values.items);
const short = Math.ceil(long / 10);
const concurrency = countOf("concurrency", values.concurrency);

const serverUrl = process.env.DATABASE_URL;
if (serverUrl === undefined) throw new Error("set DATABASE_URL to a role that has CREATEDB");
const startedAt = new Date();
const machine = await describeMachine(serverUrl);
const databases = openDatabases(serverUrl);

/** Pay each item, fail in the next step, and compensate each item. */
async function runPayroll(url: string, count: number) {
  const paid = new Set<string>();
  let reversed = 0;
  const payroll = sagaBuilder<{ payees: { iban: string }[] }>("payroll", { startEvent: "START" })
    .forEach("pay", {
      items: ({ context }) => context.input.payees,
      concurrency,
      async invoke({ idempotencyKey }) {
        paid.add(idempotencyKey);
        return { id: idempotencyKey };
      },
      async compensate({ result }) {
        if (paid.delete(result.id)) reversed += 1;
      },
    })
    .step("report", { invoke: () => Promise.reject(new Error("fails on purpose")) })
    .machine();
  const routes = [{ topic: "commands", type: "start", machine: "payroll", event: "START" }];
  const topics = ["commands", { name: "events", onUnknown: "ignore" as const }];
  const engine = await openBenchEngine(
    url,
    defineProject({ name: "bench", topics, routes, machines: [payroll] }),
  );
  try {
    await engine.start();
    const payees = Array.from({ length: count }, (_, n) => ({ iban: `DE${1e15 + n}` }));
    const ended = engine.ended("may");
    const [startMs, startCpu] = [performance.now(), process.cpuUsage()];
    await engine.publish("commands", [{ type: "start", subject: "may", data: { payees } }]);
    await ended;
    if (reversed !== count || paid.size > 0) throw new Error(`${reversed} of ${count} reversed`);
    const { user, system } = process.cpuUsage(startCpu);
    return { seconds: (performance.now() - startMs) / 1e3, cpuSeconds: (user + system) / 1e6 };
  } finally {
    await engine.close();
  }
}

const PAGES = `
  SELECT sum(heap_blks_hit + heap_blks_read + coalesce(idx_blks_hit + idx_blks_read, 0) + coalesce(toast_blks_hit + toast_blks_read, 0))::float8 AS pages
  FROM pg_statio_user_tables WHERE schemaname = 'sagascope'`;

async function measure(count: number) {
  const { name, url } = await databases.create();
  const client = new pg.Client(url);
  try {
    const timing = await runPayroll(url, count);
    // The statistics are complete by now, because the engine's sessions flushed them when they closed.
    await client.connect();
    const pages: number = (await client.query(PAGES)).rows[0].pages;
    console.log(count, "items:", { ...timing, pages });
    return { ...timing, pages };
  } finally {
    await client.end();
    await databases.drop(name);
  }
}

const rounds: Record<"short" | "long", Awaited<ReturnType<typeof measure>>>[] = [];
try {
  await measure(short); // warm-up; a cold start would make the ratio look better than it is
  while (rounds.length < roundCount)
    rounds.push({ short: await measure(short), long: await measure(long) });
} finally {
  await databases.close();
}

const ratios = (["seconds", "cpuSeconds", "pages"] as const).map((figure) => ({
  figure,
  ...spreadOf(rounds.map((round) => round.long[figure] / round.short[figure])),
}));
console.table(ratios);
const results = { startedAt, machine, task: { short, long, concurrency }, ratios, rounds };
console.log(`written to ${writeResults(startedAt, "for-each", results)}`);
