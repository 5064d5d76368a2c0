/**
 * Reads a shard in batches. JetStream gives a durable consumer's messages to any reader, and redelivers them in any
 * order. A reader therefore dispatches only the head of a shard: messages with no unacknowledged message before or
 * between them. Order depends on that rule alone. Standing by merely keeps readers from splitting each other's batches.
 */
import type { ConsumerInfo } from "@nats-io/jetstream";
import { BATCH_WAIT_MS } from "./nats-prefetch.ts";
import { nak, type Pulled, type PullRequest, renewLease } from "./nats-pull.ts";

/** How long to wait for redeliveries before checking for the head again. */
const REDELIVERY_WAIT_MS = 200;

/** The requests that a reader makes for one shard. */
export interface ShardRequests {
  state(): Promise<ConsumerInfo>;
  pull(request: Pick<PullRequest, "count" | "waitMs" | "endsEarly">): Promise<readonly Pulled[]>;
  /** The sequence of the first stored message of a subject after `sequence`, if there is one and it may be read. */
  findNext(subject: string, sequence: number): Promise<number | undefined>;
  /** Check whether the head is missing because the consumer is stalled. @returns whether it was repaired */
  repair(state: ConsumerInfo): Promise<boolean>;
  /** Whether the client has reconnected since before its first request. A restarted server may reuse delivery sequences. */
  hasReconnected(): boolean;
}

/**
 * Whether another reader is waiting for a shard's messages, or has made progress with them since `earlier`. A reader
 * without progress may be dead, and only a pull request can receive its messages.
 */
export function hasActiveReader(state: ConsumerInfo, earlier: ConsumerInfo = state): boolean {
  const hasProgressed =
    state.delivered.consumer_seq !== earlier.delivered.consumer_seq ||
    state.num_ack_pending !== earlier.num_ack_pending;
  return state.num_waiting > 0 || (state.num_ack_pending > 0 && hasProgressed);
}

/**
 * Pull the head of a shard, in order, and release all other messages that arrive.
 *
 * @param before - the shard's state, read before this call
 * @param countMax - exceeded only while earlier deliveries are unacknowledged
 */
export async function pullHead(
  shard: ShardRequests,
  before: ConsumerInfo,
  countMax: number,
  signal: AbortSignal,
): Promise<readonly Pulled[]> {
  const held = new Map<number, Pulled>();
  /** How many of the messages that were unacknowledged in `before` have not arrived here. */
  let missing = before.num_ack_pending;
  let lastDelivery = before.delivered.consumer_seq;
  let hasEveryDelivery = true;
  let head: readonly Pulled[] = [];
  try {
    while (!signal.aborted) {
      const request =
        missing === 0 && held.size === 0
          ? { count: countMax, waitMs: BATCH_WAIT_MS, endsEarly: true }
          : { count: Math.max(countMax, missing), waitMs: REDELIVERY_WAIT_MS };
      for (const pulled of await shard.pull(request)) {
        hasEveryDelivery &&= pulled.deliverySequence === lastDelivery + 1;
        lastDelivery = pulled.deliverySequence;
        if (pulled.redeliveries > 0 && !held.has(pulled.sequence)) missing -= 1;
        held.set(pulled.sequence, pulled);
      }
      if (held.size === 0) break;
      // Everything that was unacknowledged in `before`, or delivered since, is here. Comparing with a later count would
      // prove nothing, because a former reader can still acknowledge a message that is held here.
      if (missing === 0 && hasEveryDelivery && !shard.hasReconnected()) {
        head = [...held.values()].sort((one, other) => one.sequence - other.sequence);
        break;
      }
      for (const pulled of held.values()) renewLease(pulled);
      const state = await shard.state();
      head = await findStoredHead(shard, state, held);
      // Of competing readers, only the one with the latest delivery keeps its messages. One that seems to hold them all
      // starts again, to prove that from a new state.
      const isOvertaken = state.delivered.consumer_seq !== lastDelivery;
      if (head.length > 0 || isOvertaken || state.num_ack_pending <= held.size) break;
      if (await shard.repair(state)) break;
    }
    return head;
  } finally {
    for (const { sequence } of head) held.delete(sequence);
    for (const pulled of held.values()) nak(pulled);
  }
}

/**
 * The held messages that come first in the stream, which stores a message until it is acknowledged. This costs a
 * request per message, but also works when readers compete, or when the consumer still counts a deleted message.
 */
async function findStoredHead(
  shard: ShardRequests,
  { config, ack_floor }: ConsumerInfo,
  held: ReadonlyMap<number, Pulled>,
): Promise<readonly Pulled[]> {
  const head: Pulled[] = [];
  while (head.length < held.size) {
    // Start at the floor, because a server crash can restore acknowledged messages to the stream.
    const after = head.at(-1)?.sequence ?? ack_floor.stream_seq;
    const sequence = await shard.findNext(config.filter_subject ?? ">", after);
    const next = sequence === undefined ? undefined : held.get(sequence);
    if (next === undefined) break;
    head.push(next);
  }
  return head;
}
