/**
 * BullMQ on its PostgreSQL backend, with one connection per concurrent job.
 *
 * Not provided in this setup: ordering per key, message retention.
 */
import { createPostgresBackend, Queue, runMigrations, Worker } from "bullmq";
import pg from "pg";
import type { OpenContender } from "../contenders/contender.ts";
import { contenderOfQueue } from "../contenders/message-queue.ts";
import { bullmqQueue, QUEUE, WORKER_OPTIONS } from "./bullmq-queue.ts";

export const openContender: OpenContender = async ({ databaseUrl: connectionString }) => {
  const client = new pg.Client({ connectionString });
  await client.connect();
  await runMigrations(client).finally(() => client.end());
  const connection = { connectionString, max: WORKER_OPTIONS.concurrency + 2 };
  const queue = new Queue(QUEUE, { connection }, createPostgresBackend);
  await queue.waitUntilReady();
  const options = { connection, ...WORKER_OPTIONS };
  return contenderOfQueue(
    bullmqQueue(queue, (take) =>
      new Worker(QUEUE, take, options, createPostgresBackend).on("error", console.error),
    ),
  );
};
