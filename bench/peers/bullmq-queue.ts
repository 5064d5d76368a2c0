import type { Processor, Queue, Worker } from "bullmq";
import type { Message, MessageQueue } from "../contenders/message-queue.ts";

export const QUEUE = "take";
/** 16 jobs at a time in one worker, completed jobs removed. */
export const WORKER_OPTIONS = { concurrency: 16, removeOnComplete: { count: 0 } } as const;

type AnyQueue = Pick<Queue<Message>, "add" | "addBulk" | "getJobCounts" | "obliterate" | "close">;
type AnyWorker = Pick<Worker, "close" | "waitUntilReady">;

/** The BullMQ adapter that both backends share. */
export function bullmqQueue(
  queue: AnyQueue,
  startWorker: (take: Processor<Message>) => AnyWorker,
): MessageQueue {
  let worker: AnyWorker | undefined;
  return {
    async fill(messages) {
      await queue.addBulk(messages.map((data) => ({ name: QUEUE, data })));
    },
    async send(message) {
      await queue.add(QUEUE, message);
    },
    async work(handler) {
      worker = startWorker(async ({ data }) => handler(data));
      await worker.waitUntilReady();
    },
    async isEmpty() {
      const { wait = 0, active = 0 } = await queue.getJobCounts("wait", "active");
      return wait + active === 0;
    },
    async close() {
      await worker?.close();
      await queue.obliterate({ force: true });
      await queue.close();
    },
  };
}
