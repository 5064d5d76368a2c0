import { setTimeout as sleep } from "node:timers/promises";
import { createArrivals, createCountdown } from "./arrivals.ts";
import type { Contender } from "./contender.ts";

/** The size of each message's JSON. */
export const MESSAGE_BYTES = 200;
const FILL_AT_ONCE = 1_000;
/** How often to poll for uncompleted messages after every handler has been called. */
const POLL_INTERVAL_MS = 5;

export interface Message {
  readonly key: string;
  readonly padding: string;
}

/** Adapter for a system that calls a handler for each message. */
export interface MessageQueue {
  /** Store messages without processing them. */
  fill(messages: readonly Message[]): Promise<void>;
  send(message: Message): Promise<void>;
  /** Start a worker. */
  work(handler: (message: Pick<Message, "key">) => void): Promise<void>;
  /** Whether every message has been durably marked as handled. */
  isEmpty(): Promise<boolean>;
  close(): Promise<void>;
  readonly serverCpuSeconds?: () => Promise<number>;
  readonly notDurable?: string;
}

/** Wrap a queue as a contender, so that every queue runs the same workload. */
export function contenderOfQueue(queue: MessageQueue): Contender {
  const afterCommitMs: number[] = [];
  return {
    afterCommitMs,
    async drain(count) {
      await fill(queue, count);
      return () => drain(queue, count);
    },
    async idle() {
      const handled = createArrivals();
      let sent = 0;
      await queue.work(({ key }) => handled.arrived(key));
      return async () => {
        const message = messageOf(sent);
        sent += 1;
        const isHandled = handled.of(message.key);
        const now = () => performance.now();
        const [committedAt, handledAt] = await Promise.all([
          queue.send(message).then(now),
          isHandled.then(now),
        ]);
        afterCommitMs.push(Math.max(0, handledAt - committedAt));
      };
    },
    close: () => queue.close(),
    serverCpuSeconds: queue.serverCpuSeconds,
    notDurable: queue.notDurable,
  };
}

async function fill(queue: MessageQueue, count: number): Promise<void> {
  for (let at = 0; at < count; at += FILL_AT_ONCE) {
    const length = Math.min(FILL_AT_ONCE, count - at);
    await queue.fill(Array.from({ length }, (_message, index) => messageOf(at + index)));
  }
}

async function drain(queue: MessageQueue, count: number): Promise<void> {
  const handled = createCountdown(count);
  await queue.work(() => handled.count());
  await handled.reached;
  while (!(await queue.isEmpty())) await sleep(POLL_INTERVAL_MS);
}

function messageOf(index: number): Message {
  const key = `message-${index}`;
  const padding = MESSAGE_BYTES - JSON.stringify({ key, padding: "" }).length;
  return { key, padding: "x".repeat(padding) };
}
