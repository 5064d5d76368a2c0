/**
 * openworkflow on Postgres: one worker with the requested concurrency, and its own pool of 10 connections. It polls
 * with backoff while idle, so a single workflow waits for the next poll.
 *
 * Workflows are enqueued before the clock starts, so their insertion is not timed. Each is timed by the server, from
 * its claim to its completion.
 *
 * Not provided in this setup: ordering per key, state history, published events. Compensation is left to the workflow's
 * code.
 */
import { setTimeout as sleep } from "node:timers/promises";
import { OpenWorkflow } from "openworkflow";
import { BackendPostgres } from "openworkflow/postgres";
import pg from "pg";
import { runInLoops } from "../contenders/closed-loops.ts";
import type { OpenContender } from "../contenders/contender.ts";

const START_AT_ONCE = 50;
const POLL_INTERVAL_MS = 25;
/**
 * The worker's concurrency for the `alone` workload. It is the usual one, because a real worker would not know that
 * only one workflow is coming.
 */
const AT_ONCE_ALONE = 50;
/**
 * How often to check for completion in the `alone` workload; shorter, because this delay counts towards the single
 * workflow's time.
 */
const POLL_INTERVAL_ALONE_MS = 2;

const RUNS = "openworkflow.workflow_runs";
const COUNT_ENDED = `SELECT count(*)::int AS ended FROM ${RUNS} WHERE status = 'completed'`;
const READ_TIMES = `
  SELECT (extract(epoch FROM finished_at - started_at) * 1000)::float AS ms FROM ${RUNS} WHERE status = 'completed'`;
const FIND_ENDED = `SELECT 1 FROM ${RUNS} WHERE id = $1 AND status = 'completed'`;

export const openContender: OpenContender = async ({ databaseUrl }) => {
  const backend = await BackendPostgres.connect(databaseUrl);
  const client = new pg.Client({ connectionString: databaseUrl });
  await client.connect();
  const system = new OpenWorkflow({ backend });
  const workflow = defineFulfil(system);
  let stop = async () => {};
  const startWorker = async (concurrency: number) => {
    const worker = system.newWorker({ concurrency });
    await worker.start();
    stop = () => worker.stop();
  };
  return {
    async workflows(count, atOnce) {
      await runInLoops(count, START_AT_ONCE, async (order) => void (await workflow.run({ order })));
      return async () => {
        await startWorker(atOnce);
        while ((await countEnded(client)) < count) await sleep(POLL_INTERVAL_MS);
        const { rows } = await client.query<{ ms: number }>(READ_TIMES);
        return rows.map(({ ms }) => ms);
      };
    },
    async alone() {
      await startWorker(AT_ONCE_ALONE);
      return async () => {
        const { workflowRun } = await workflow.run({ order: 0 });
        const isEnded = async () =>
          (await client.query(FIND_ENDED, [workflowRun.id])).rowCount === 1;
        while (!(await isEnded())) await sleep(POLL_INTERVAL_ALONE_MS);
      };
    },
    async close() {
      await stop();
      await backend.stop();
      await client.end();
    },
  };
};

function defineFulfil(system: OpenWorkflow) {
  return system.defineWorkflow<{ order: number }, { order: number }, undefined>(
    { name: "fulfil" },
    async ({ input, step }) => {
      const reserved = await step.run({ name: "reserve" }, async () => ({ order: input.order }));
      const charged = await step.run({ name: "charge" }, async () => ({ order: reserved.order }));
      return step.run({ name: "ship" }, async () => ({ order: charged.order }));
    },
  );
}

async function countEnded(client: pg.Client): Promise<number> {
  const { rows } = await client.query<{ ended: number }>(COUNT_ENDED);
  return rows[0]?.ended ?? 0;
}
