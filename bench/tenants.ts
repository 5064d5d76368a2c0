/**
 * Measures one tenant's saga latency while another tenant has a backlog: `DATABASE_URL=… npx tsx bench/tenants.ts
 * [calls]`. Each round measures a database in which the busy tenant has 1,000 queued calls, and then one in which it
 * has 100,000. In both, the busy tenant saturates its call limit.
 */
import { setTimeout as sleep } from "node:timers/promises";
import { defineProject, sagaBuilder } from "@sagascope/core";
import { openDatabases } from "./comparison/databases.ts";
import { medianOf, spreadOf } from "./comparison/statistics.ts";
import { describeMachine, writeResults } from "./comparison/write-results.ts";
import { type BenchEngine, openBenchEngine } from "./contenders/bench-engine.ts";

const BACKLOGS = [1_000, Number(process.argv[2] ?? 100_000)];
const ROUNDS = 7;
const SAGAS = 30;
const BUSY_CALL_MS = 100;

const serverUrl = process.env.DATABASE_URL;
if (serverUrl === undefined) throw new Error("set DATABASE_URL");

const saga = sagaBuilder("bill")
  .step("charge", {
    invoke: async ({ subject }) => (subject.startsWith("busy") ? sleep(BUSY_CALL_MS) : undefined),
    timeoutMs: 30_000,
  })
  .machine();
const project = defineProject({
  name: "tenants",
  topics: ["commands", { name: "events", onUnknown: "ignore" }],
  routes: [{ topic: "commands", type: "bill", machine: "bill", event: "sagascope.start" }],
  machines: [
    {
      ...saga,
      services: {
        charge: { perKey: { key: ({ context }) => context.input.tenant, concurrency: 1 } },
      },
    },
  ],
});

function start(engine: BenchEngine, tenant: string, names: readonly unknown[]): Promise<void> {
  return engine.publish(
    "commands",
    names.map((name) => ({ type: "bill", subject: `${tenant}-${name}`, data: { tenant } })),
  );
}

async function count(engine: BenchEngine, rows: string): Promise<number> {
  return (await engine.pool.query(`SELECT count(*)::int AS n FROM sagascope.${rows}`)).rows[0].n;
}

/** The quiet tenant's median time from publishing a start event to the end of the saga. */
async function measure(engine: BenchEngine, round: number): Promise<number> {
  const times: number[] = [];
  for (let at = 0; at < SAGAS; at += 1) {
    const ended = engine.ended(`quiet-${round}-${at}`);
    const startedAtMs = performance.now();
    await start(engine, "quiet", [`${round}-${at}`]);
    await ended;
    times.push(performance.now() - startedAtMs);
  }
  return medianOf(times);
}

const startedAt = new Date();
const databases = openDatabases(serverUrl);
const opened: { readonly name: string; readonly engine: BenchEngine }[] = [];
try {
  // The large backlog is built first, so that the small one does not drain meanwhile.
  for (const backlog of BACKLOGS.toReversed()) {
    const { name, url } = await databases.create();
    const engine = await openBenchEngine(url, project);
    opened.unshift({ name, engine });
    await engine.start();
    await start(engine, "busy", [...Array(backlog).keys()]);
    while ((await count(engine, "delivery")) > 0) await sleep(500);
  }
  const rounds: number[][] = [];
  for (let round = 0; round < ROUNDS; round += 1) {
    const medians: number[] = [];
    for (const { engine } of opened) medians.push(await measure(engine, round));
    rounds.push(medians);
  }
  const results = {
    backlogs: BACKLOGS,
    stillWaiting: await Promise.all(
      opened.map(({ engine }) => count(engine, "effect WHERE status = 'pending'")),
    ),
    medianMs: BACKLOGS.map((_backlog, at) => medianOf(rounds.map((medians) => medians[at] ?? 0))),
    ratio: spreadOf(rounds.map(([small = 0, large = 0]) => large / small)),
  };
  console.log(results);
  writeResults(startedAt, "tenants", { machine: await describeMachine(serverUrl), ...results });
} finally {
  for (const { name, engine } of opened) {
    await engine.close();
    await databases.drop(name);
  }
  await databases.close();
}
