/**
 * graphile-worker in the fastest configuration that we know: it fetches 500 jobs at a time into its local queue, and
 * completes them in batches that are flushed on the next turn of the event loop. Its defaults use one fetch and one
 * completion per job, and are a tenth as fast.
 *
 * Not provided in this setup: ordering per key (jobs with one `queue_name` are ordered, but a fetch then returns one
 * job per queue), message retention (a completed job's row is deleted), fast recovery (a crashed worker's fetched jobs
 * stay locked for four hours).
 */
import { Logger, run, runMigrations } from "graphile-worker";
import pg from "pg";
import type { OpenContender } from "../contenders/contender.ts";
import { contenderOfQueue, type Message } from "../contenders/message-queue.ts";

const TASK = "take";
const CONCURRENCY = 16;
const LOCAL_QUEUE_SIZE = 500;
/** The delay before refetching after a partial batch. It is short because every drain ends with a partial batch. */
const REFETCH_MS = 10;
/** A batch delay of zero, which groups the completions of one turn of the event loop. */
const NEXT_TURN_MS = 0;

const ADD_JOBS = `
  SELECT graphile_worker.add_jobs(array_agg(
    json_populate_record(NULL::graphile_worker.job_spec, json_build_object('identifier', $1::text, 'payload', message))))
  FROM json_array_elements($2::json) message`;
const ADD_JOB = "SELECT graphile_worker.add_job($1, $2::json)";
const FIND_JOB = "SELECT 1 FROM graphile_worker._private_jobs LIMIT 1";

export const openContender: OpenContender = async ({ databaseUrl }) => {
  const logger = new Logger(() => () => {});
  const preset = {
    worker: {
      connectionString: databaseUrl,
      concurrentJobs: CONCURRENCY,
      maxPoolSize: CONCURRENCY + 1,
      localQueue: { size: LOCAL_QUEUE_SIZE, refetchDelay: { durationMs: REFETCH_MS } },
      completeJobBatchDelay: NEXT_TURN_MS,
      failJobBatchDelay: NEXT_TURN_MS,
    },
  };
  await runMigrations({ preset, logger });
  const client = new pg.Client({ connectionString: databaseUrl });
  await client.connect();
  let stop = async () => {};
  return contenderOfQueue({
    async fill(messages) {
      await client.query(ADD_JOBS, [TASK, JSON.stringify(messages)]);
    },
    async send(message) {
      await client.query(ADD_JOB, [TASK, JSON.stringify(message)]);
    },
    async work(handler) {
      const take = async (payload: unknown) => handler(payload as Message);
      const taskList = { [TASK]: take };
      const runner = await run({ preset, logger, taskList, noHandleSignals: true });
      stop = () => runner.stop();
    },
    async isEmpty() {
      const { rowCount } = await client.query(FIND_JOB);
      return rowCount === 0;
    },
    async close() {
      await stop();
      await client.end();
    },
  });
};
