/**
 * Counts the connections and queries that a client needs for many watchers; see bench/README.md.
 * `DATABASE_URL=… npx tsx bench/watchers.ts [--watchers 1000] [--seconds 10]`
 */

import { setTimeout as sleep } from "node:timers/promises";
import { parseArgs } from "node:util";
import { createClient, defineProject, defineSaga } from "@sagascope/core";
import { clientOn } from "@sagascope/core/internal";
import { fromPg } from "@sagascope/core/postgres";
import pg from "pg";
import { startWorker } from "../apps/worker/src/services/worker/embedded-worker.ts";
import { openDatabases } from "./comparison/databases.ts";
import { countOf } from "./comparison/options.ts";
import { percentile } from "./comparison/statistics.ts";
import { WORKER_OPTIONS } from "./contenders/client-workflows.ts";

const APPLICATION = "sagascope-client";
const CONNECTIONS = `
  SELECT count(*) FILTER (WHERE pid = ANY ($2))::int AS listening, count(*)::int AS total
  FROM pg_stat_activity WHERE datname = current_database() AND application_name = $1`;

const text = { type: "string" } as const;
const { values } = parseArgs({ options: { watchers: text, seconds: text } });
const watchers = countOf("watchers", values.watchers ?? "1000");
const seconds = countOf("seconds", values.seconds ?? "10");

const step = { invoke: async () => null, compensate: async () => null };
const order = defineSaga("order")
  .step("reserve", step)
  .waitFor("approval", { event: "APPROVE", timeoutMs: 3_600_000 })
  .step("charge", step)
  .step("ship", step)
  .machine();

/** The duration of each query of the watching client, measured in the driver. */
let statementsMs: number[] = [];
const listeners = new Set<number>();
type Connection = pg.Client & {
  readonly processID: number;
  readonly connectionParameters: { readonly application_name?: string };
};
const { query } = pg.Client.prototype;
pg.Client.prototype.query = function (this: Connection, ...args: unknown[]) {
  const isWatching = this.connectionParameters.application_name === APPLICATION;
  // The pool discards its cached plans from time to time, with or without watchers.
  const isUpkeep = String(Object(args[0]).text ?? args[0]) === "DISCARD PLANS";
  if (isWatching && String(args[0]).startsWith("LISTEN")) listeners.add(this.processID);
  else if (isWatching && !listeners.has(this.processID) && !isUpkeep) {
    const [beganMs, list] = [performance.now(), statementsMs];
    this.once("drain", () => list.push(performance.now() - beganMs));
  }
  return Reflect.apply(query, this, args);
} as typeof query;

const databases = openDatabases(process.env.DATABASE_URL ?? "");
const { name, url: databaseUrl } = await databases.create();
const project = defineProject({ name: "bench", machines: [order] });
const worker = await startWorker(project, { databaseUrl, ...WORKER_OPTIONS });
const pool = new pg.Pool({ connectionString: databaseUrl });
const client = createClient({ databaseUrl });
const writer = clientOn(fromPg(pool), async () => ({ close: async () => {} }));

/** Run a phase, and print what the watching client sent meanwhile. */
async function count(phase: string, run: () => Promise<unknown>): Promise<void> {
  statementsMs = [];
  const beganMs = performance.now();
  await run();
  const elapsed = (performance.now() - beganMs) / 1_000;
  const { rows } = await pool.query(CONNECTIONS, [APPLICATION, [...listeners]]);
  console.log(phase, {
    seconds: Number(elapsed.toFixed(1)),
    queries: statementsMs.length,
    perSecond: Number((statementsMs.length / elapsed).toFixed(1)),
    medianMs: Math.round(percentile(statementsMs, 0.5)),
    connections: rows[0],
  });
}

try {
  const subjects = Array.from({ length: watchers }, (_, at) => `order-${at}`);
  const waiting = new Set<string>();
  for (const subject of subjects) await writer.start(order, subject, {});
  const ends = subjects.map(async (subject) => {
    let last: string | undefined;
    for await (const { shownStatus, step: current } of client.watch(order, subject)) {
      if (current === "approval") waiting.add(subject);
      last = shownStatus;
    }
    return last;
  });
  while (waiting.size < watchers) await sleep(100);
  await sleep(1_500);
  const approve = (subject: string) => writer.send("order", subject, { type: "APPROVE" });

  await count("no order changes", () => sleep(seconds * 1_000));
  await count("other orders run", async () => {
    for (let [at, untilMs] = [0, Date.now() + seconds * 1_000]; Date.now() < untilMs; at += 1)
      await writer.start(order, `other-${at}`, {}).then(() => approve(`other-${at}`));
  });
  await count("all watched orders finish", async () => {
    for (const subject of subjects) await approve(subject);
    await Promise.all(ends);
  });
  const completed = (await Promise.all(ends)).filter((last) => last === "completed").length;
  console.log(`${completed} of ${watchers} watchers saw their order complete`);
} finally {
  await client.close();
  await worker.stop();
  await pool.end();
  await databases.drop(name);
  await databases.close();
}
