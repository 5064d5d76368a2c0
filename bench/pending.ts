/**
 * Measures what pending calls cost other sagas, and how soon a hint reaches its lookup; see bench/README.md.
 * `DATABASE_URL=… npx tsx bench/pending.ts [--pending 100000] [--rounds 5] [--seconds 10]`
 */

import { setTimeout as sleep } from "node:timers/promises";
import { parseArgs } from "node:util";
import { createClient, defineProject, PendingError, sagaBuilder } from "@sagascope/core";
import { startWorker } from "../apps/worker/src/services/worker/embedded-worker.ts";
import { openDatabases } from "./comparison/databases.ts";
import { countOf } from "./comparison/options.ts";
import { percentile, spreadOf } from "./comparison/statistics.ts";
import { describeMachine, writeResults } from "./comparison/write-results.ts";
import { createArrivals } from "./contenders/arrivals.ts";
import { openBenchEngine } from "./contenders/bench-engine.ts";
import { WORKER_OPTIONS } from "./contenders/client-workflows.ts";
import { seedPending, spreadLookups } from "./seeding/seed-pending.ts";

const AT_ONCE = 50;
const HINTS = 200;
const WAITS = 200;

const text = { type: "string" } as const;
const { values } = parseArgs({ options: { pending: text, rounds: text, seconds: text } });
const pending = countOf("pending", values.pending ?? "100000");
const rounds = countOf("rounds", values.rounds ?? "5");
const seconds = countOf("seconds", values.seconds ?? "10");
const serverUrl = process.env.DATABASE_URL ?? "";

const asked = createArrivals();
let lookups = 0;
const debit = sagaBuilder("debit")
  .step("charge", {
    pendingMs: 21 * 86_400_000,
    invoke: async () => Promise.reject(new PendingError({ mandate: "m-1" })),
    async lookup({ subject }) {
      lookups += 1;
      if (hinted.delete(subject)) asked.arrived(subject);
      return { found: "pending" };
    },
  })
  .machine();
const step = { invoke: async () => null };
const order = sagaBuilder("order")
  .step("one", step)
  .step("two", step)
  .step("three", step)
  .machine();
const project = defineProject({ name: "bench", machines: [debit, order] });
const hinted = new Set<string>();
let serial = 0;

const startedAt = new Date();
const databases = openDatabases(serverUrl);
const [empty, loaded] = [await databases.create(), await databases.create()];
try {
  await withWorker(loaded.url, async ({ client, pool }) => {
    await client.start(debit, "model", {});
    await client.step(debit, "model", "charge");
    await seedPending(pool, pending);
  });
  for (const { url } of [empty, loaded]) await measureRate(url); // warm-up
  const pairs = [];
  for (let round = 0; round < rounds; round += 1) {
    const [first, second] = round % 2 === 0 ? [empty, loaded] : [loaded, empty];
    const rates = new Map([
      [first, await measureRate(first.url)],
      [second, await measureRate(second.url)],
    ]);
    pairs.push({ without: rates.get(empty), with: rates.get(loaded) });
    console.error(JSON.stringify(pairs.at(-1)));
  }
  const ratio = spreadOf(
    pairs.map((one) => Number(one.with?.perSecond) / Number(one.without?.perSecond)),
  );
  const hintMs = await measureHints(loaded.url);
  const waitMs = await measureWaits(empty.url);
  console.log({ ratio, hintMs, waitMs });
  const machine = await describeMachine(serverUrl);
  const results = { startedAt, machine, pending, seconds, pairs, ratio, hintMs, waitMs };
  console.log(`written to ${writeResults(startedAt, "pending", results)}`);
} finally {
  for (const { name } of [empty, loaded]) await databases.drop(name);
  await databases.close();
}

interface Worker {
  readonly client: ReturnType<typeof createClient>;
  readonly pool: Awaited<ReturnType<typeof openBenchEngine>>["pool"];
  /** Run orders until `until` settles. @returns how many have finished */
  runOrders(until: Promise<unknown>): Promise<number>;
}

async function withWorker<Result>(
  url: string,
  use: (worker: Worker) => Promise<Result>,
): Promise<Result> {
  const engine = await openBenchEngine(url, project);
  const client = createClient({ databaseUrl: url });
  const runOrders: Worker["runOrders"] = async (until) => {
    let [count, isOver] = [0, false];
    const loop = async (): Promise<void> => {
      for (; !isOver; count += Number(!isOver)) {
        const subject = `order-${++serial}`;
        await Promise.all([engine.ended(subject), client.start(order, subject, {})]);
      }
    };
    const end = until.finally(() => (isOver = true));
    await Promise.all([end, ...Array.from({ length: AT_ONCE }, loop)]);
    return count;
  };
  try {
    await spreadLookups(engine.pool);
    await engine.start();
    return await use({ client, pool: engine.pool, runOrders });
  } finally {
    await client.close();
    await engine.close();
  }
}

function measureRate(url: string): Promise<{ perSecond: number; lookupsPerSecond: number }> {
  return withWorker(url, async ({ runOrders }) => {
    await runOrders(sleep(2_000));
    lookups = 0;
    const count = await runOrders(sleep(seconds * 1_000));
    return { perSecond: count / seconds, lookupsPerSecond: lookups / seconds };
  });
}

/** The median times from a start to the answers of `result` and `step`, in turn, with a worker in the same process. */
async function measureWaits(databaseUrl: string): Promise<Record<string, number>> {
  const worker = await startWorker(project, { databaseUrl, ...WORKER_OPTIONS });
  const client = createClient({ worker });
  const waits = [
    { name: "result", saga: "order", step: undefined },
    { name: "lastStep", saga: "order", step: "three" },
    { name: "pendingStep", saga: "debit", step: "charge" },
  ].map((wait) => ({ ...wait, times: [] as number[] }));
  try {
    for (let round = 0; round < WAITS; round += 1)
      for (const { saga, step, times } of waits) {
        const [subject, beganMs] = [`wait-${++serial}`, performance.now()];
        await client.start(saga, subject, {});
        await (step ? client.step(saga, subject, step) : client.result(saga, subject));
        times.push(performance.now() - beganMs);
      }
    return Object.fromEntries(waits.map(({ name, times }) => [name, percentile(times, 0.5)]));
  } finally {
    await client.close();
    await worker.stop();
  }
}

/** From the call of `wake` to the start of the lookup, while orders keep the worker fully busy. */
function measureHints(url: string): Promise<{ median: number; p99: number; max: number }> {
  return withWorker(url, async ({ client, runOrders }) => {
    const times: number[] = [];
    const hintAll = async (): Promise<void> => {
      for (let at = 1; at <= Math.min(HINTS, pending); at += 1) {
        const [subject, beganMs] = [`debit-${at}`, performance.now()];
        hinted.add(subject);
        await Promise.all([asked.of(subject), client.wake(debit, subject)]);
        times.push(Math.round(performance.now() - beganMs));
      }
    };
    await runOrders(hintAll());
    return {
      median: percentile(times, 0.5),
      p99: percentile(times, 0.99),
      max: Math.max(...times),
    };
  });
}
