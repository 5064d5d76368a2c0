import { setTimeout as delay } from "node:timers/promises";
import type { ConsumerInfo } from "@nats-io/jetstream";
import type { JetStreamConnection } from "./nats-connection.ts";
import { findConsumer } from "./nats-subjects.ts";

/** How long to watch a consumer that shows no activity, because a client may be between two fetches. */
const WATCH_MS = 2_000;
const POLL_INTERVAL_MS = 200;

/** Whether a client reads from a consumer. A durable consumer outlives its clients, so its existence proves nothing. */
export type ActivityCheck = (consumer: ConsumerInfo) => Promise<boolean>;

export function createActivityCheck(nats: JetStreamConnection): ActivityCheck {
  /** The position at which each consumer was found stopped, so that a bulk job does not watch it for every message. */
  const stoppedAt = new Map<string, string>();
  return async (first) => {
    const { stream_name: stream, name } = first;
    const key = `${stream} ${name}`;
    if (first.paused) return false;
    if (isWorking(first)) return true;
    if (stoppedAt.get(key) === positionOf(first)) return false;
    for (let waitedMs = 0; waitedMs < WATCH_MS; waitedMs += POLL_INTERVAL_MS) {
      await delay(POLL_INTERVAL_MS);
      const now = await findConsumer(nats, stream, name);
      if (now === undefined || now.paused) return false;
      if (isWorking(now) || positionOf(now) !== positionOf(first)) return true;
    }
    stoppedAt.set(key, positionOf(first));
    return false;
  };
}

/** A client is waiting for messages, or holds one that it still has time to acknowledge. */
function isWorking(info: ConsumerInfo): boolean {
  if (info.push_bound || info.num_waiting > 0) return true;
  if (info.config.deliver_subject || info.num_ack_pending === 0) return false;
  const now = info.ts === undefined ? Date.now() : Date.parse(info.ts); // servers before 2.10 omit their time
  const heldMs = now - new Date(info.delivered.last_active).getTime();
  return heldMs < (info.config.ack_wait ?? 0) / 1e6;
}

function positionOf({ created, delivered, ack_floor }: ConsumerInfo): string {
  return `${created} ${delivered.consumer_seq} ${ack_floor.consumer_seq}`;
}
