import { Queue, Worker } from "bullmq";
import { bullMqDeadLetters } from "../../brokers/bullmq/bullmq-dead-letters.ts";
import type { FailingService } from "../../brokers/dead-letter-queue.contract.ts";
import { eventually } from "../eventually.ts";
import { TEST_REDIS_URL as url } from "../test-servers.ts";
import { uniqueName } from "./bodies.ts";

/** A BullMQ worker that takes one job at a time. Job data is always JSON, and there are no headers: the job's name stands in. */
export async function startBullMqService(): Promise<FailingService> {
  const origin = uniqueName();
  const queue = new Queue(origin, { connection: { url } });
  const worker = new Worker(origin, null, { connection: { url } });
  return {
    origin,
    bodies: [Buffer.from('{"orderId":42,"password":"hunter22"}'), Buffer.from('"Größe"')],
    adapter: bullMqDeadLetters({ url, queue: origin }),
    missing: bullMqDeadLetters({ url, queue: `${origin}-none` }),
    publish: async (body) => void (await queue.add("acme", JSON.parse(body.toString()))),
    async consume(outcome) {
      const job = await eventually("a job", () => worker.getNextJob("token", { block: false }));
      if (outcome === "succeed") await job.moveToCompleted("done", "token", false);
      else await job.moveToFailed(new TypeError(`no price for job ${job.id}`), "token", false);
      return { body: Buffer.from(JSON.stringify(job.data)), tenant: job.name };
    },
    async close() {
      await worker.close(true);
      await queue.obliterate({ force: true });
      await queue.close();
    },
  };
}
