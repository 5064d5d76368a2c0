/**
 * The saga of `sagascope.ts` with a second worker in another process. Timing begins once each worker holds half of the
 * shards, so half of the starts and results go through the database.
 */
import { setTimeout as sleep } from "node:timers/promises";
import { createClient } from "@sagascope/core";
import pg from "pg";
import { startWorker } from "../../apps/worker/src/services/worker/embedded-worker.ts";
import { benchProject } from "./bench-project.ts";
import { runThrough, WORKER_OPTIONS, workflowsBy } from "./client-workflows.ts";
import type { OpenContender } from "./contender.ts";
import { openOtherCpu, runOtherWorker } from "./other-worker.ts";

const BALANCE_MAX_MS = 60_000;
const POLL_MS = 100;
const LIST_BALANCED = `
  SELECT FROM sagascope.lane_shard WHERE owner IS NOT NULL
  GROUP BY owner HAVING 2 * count(*) = (SELECT count(*) FROM sagascope.lane_shard)`;

export const openContender: OpenContender = async ({ databaseUrl }) => {
  const project = benchProject(async () => {});
  const worker = await startWorker(project, { databaseUrl, ...WORKER_OPTIONS });
  const client = createClient({ worker });
  return {
    ...workflowsBy(async () => {
      await runOtherWorker(databaseUrl);
      await awaitBalance(databaseUrl);
      return runThrough(client);
    }),
    serverCpuSeconds: await openOtherCpu(databaseUrl),
    async close() {
      await client.close();
      await Promise.all([worker.stop(), runOtherWorker()]);
    },
  };
};

async function awaitBalance(connectionString: string): Promise<void> {
  const pool = new pg.Pool({ connectionString });
  const signal = AbortSignal.timeout(BALANCE_MAX_MS);
  try {
    while ((await pool.query(LIST_BALANCED)).rowCount !== 2)
      await sleep(POLL_MS, undefined, { signal });
  } finally {
    await pool.end();
  }
}
