/**
 * BullMQ on Redis: 16 concurrent jobs in one worker, with completed jobs removed. Its bottleneck is the Node process,
 * or the disk if Redis syncs every command.
 *
 * Not provided in this setup: ordering per key (groups are not in the open-source package), message retention, a shared
 * transaction with the application's tables, and, with the usual Redis settings, durability. Only `appendfsync always`
 * puts acknowledged writes on disk, as a commit does.
 */
import { Queue, Worker } from "bullmq";
import { Redis } from "ioredis";
import type { OpenContender } from "../contenders/contender.ts";
import { contenderOfQueue, type Message } from "../contenders/message-queue.ts";
import { bullmqQueue, QUEUE, WORKER_OPTIONS } from "./bullmq-queue.ts";

export const openContender: OpenContender = async ({ name, redisUrl }) => {
  if (redisUrl === undefined) throw new Error("bullmq needs a Redis server");
  const redis = new Redis(redisUrl);
  const options = { connection: { url: redisUrl, maxRetriesPerRequest: null }, prefix: name };
  const queue = new Queue<Message>(QUEUE, options);
  await queue.waitUntilReady();
  const driven = bullmqQueue(queue, (take) =>
    new Worker(QUEUE, take, { ...options, ...WORKER_OPTIONS }).on("error", console.error),
  );
  return contenderOfQueue({
    ...driven,
    notDurable: await whyNotDurable(redis),
    serverCpuSeconds: () => readCpuSeconds(redis),
    async close() {
      await driven.close();
      await redis.quit();
    },
  });
};

async function whyNotDurable(redis: Redis): Promise<string | undefined> {
  const settings = await redis.config("GET", "append*");
  const pairs = settings as readonly string[];
  const settingOf = (name: string) => pairs[pairs.indexOf(name) + 1];
  if (settingOf("appendonly") !== "yes") return "Redis is set to 'appendonly no'";
  const appendfsync = settingOf("appendfsync");
  return appendfsync === "always" ? undefined : `Redis is set to 'appendfsync ${appendfsync}'`;
}

/** The Redis server's self-reported CPU time. */
async function readCpuSeconds(redis: Redis): Promise<number> {
  const facts = await redis.info("cpu");
  const secondsOf = (name: string) =>
    Number(new RegExp(`^${name}:([0-9.]+)`, "m").exec(facts)?.[1]);
  return secondsOf("used_cpu_sys") + secondsOf("used_cpu_user");
}
