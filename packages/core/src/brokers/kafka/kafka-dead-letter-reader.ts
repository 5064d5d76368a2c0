import { sleep } from "../../kernel/wait.ts";
import { createBroadcast } from "../broadcast.ts";
import type { Arrival, Inflow } from "../broker-driver.ts";
import type { DeadLetterQueue, FailedMessage } from "../dead-letter-queue.ts";
import { isOutage } from "../errors.ts";
import type { KafkaConnection } from "./kafka-connection.ts";

const BATCH_MAX = 50;
const POLL_MS = 50;

/** Create a dead-letter topic's `open`. Each reader is a member of the group. */
export function createKafkaReaders(
  kafka: KafkaConnection,
  from: { readonly topic: string; readonly group: string },
  failedMessageOf: (arrival: Arrival) => FailedMessage,
): DeadLetterQueue["open"] {
  let wasRefused = false;
  return async ({ onExpired } = {}) => {
    await kafka.partitionsOf(from.topic);
    const changes = createBroadcast();
    let received: readonly Arrival[] = [];
    let batch: readonly Arrival[] = [];
    let problem: unknown;
    let isProven = false;
    const remove = (arrivals: readonly Arrival[]) => {
      const removed = received.filter((arrival) => arrivals.includes(arrival));
      received = received.filter((arrival) => !removed.includes(arrival));
      changes.notify();
      return removed;
    };
    const health = {
      worked: () => {
        problem = undefined;
        isProven = true;
        wasRefused = false;
      },
      failed: (error: unknown) => {
        problem = error;
        isProven = false;
        wasRefused ||= !isOutage(error);
      },
    };
    const inflow: Inflow = {
      ...health,
      apart: () => health,
      room: () => Math.max(0, BATCH_MAX - received.length),
      push(arrivals) {
        received = [...received, ...arrivals];
      },
      changed: changes.next,
      recall: remove,
      lost: remove,
      expired: (loss) => onExpired?.(loss),
    };
    const parts = { ...from, wasRefused, ensure: async () => {}, onMissing() {} };
    const source = kafka.consume(inflow, parts);
    return {
      async read(signal) {
        if (signal.aborted) return [];
        if (received.length === 0) await sleep(POLL_MS, { signal });
        if (problem !== undefined && received.length === 0) throw problem;
        batch = remove(received);
        return batch.map(failedMessageOf);
      },
      state() {
        if (!isProven) return "unproven";
        return source.isStandby?.() ? "standby" : "reading";
      },
      ack: async () => void (await Promise.all(batch.map((arrival) => arrival.ack()))),
      close: () => source.close(),
    };
  };
}
