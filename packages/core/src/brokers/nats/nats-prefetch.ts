/** A shard's prefetch is stored in the settings of its durable consumer, so that all readers agree on it. */
import type { ConsumerInfo, ConsumerUpdateConfig, JetStreamManager } from "@nats-io/jetstream";
import { sleep } from "../../kernel/wait.ts";
import { isOverAckLimit } from "./nats-errors.ts";

/**
 * The `max_expires` that marks a batched shard. Readers that could reorder its messages, such as releases up to 0.3,
 * ask to wait for at least one second, so the server refuses their requests.
 */
export const BATCH_WAIT_MS = 900;
/** How long an unbatched pull request waits at the server. */
export const SINGLE_WAIT_MS = 1_000;
const DEFAULT_PREFETCH = 32;

/**
 * The stored description of a new shard. Its first reader turns batches on, so that a topic that this release only
 * publishes to stays readable by any client.
 */
const UNDECIDED = "sagascope: prefetch not set";
const BATCHED = { max_expires: BATCH_WAIT_MS * 1_000_000 };

export function isBatched({ config }: ConsumerInfo): boolean {
  return config.max_expires === BATCHED.max_expires;
}

/** A shard's prefetch; undefined until a client sets it. */
export function prefetchOf(shard: ConsumerInfo): number | undefined {
  if (shard.config.description === UNDECIDED) return undefined;
  return isBatched(shard) ? (shard.config.max_ack_pending ?? 1) : 1;
}

/** The consumer settings that store a prefetch. */
export function prefetchSettings(prefetch: number | undefined): Partial<ConsumerUpdateConfig> {
  return {
    description: prefetch === undefined ? UNDECIDED : "",
    max_ack_pending: prefetch ?? 1,
    max_expires: (prefetch ?? 1) > 1 ? BATCHED.max_expires : 0,
  };
}

/** Give a shard the default prefetch, halved until the server accepts it. The API does not report the server's limit. */
export async function setDefaultPrefetch(
  manager: JetStreamManager,
  shard: ConsumerInfo,
): Promise<void> {
  for (let prefetch = DEFAULT_PREFETCH; ; prefetch /= 2) {
    try {
      return await setPrefetch(manager, shard, prefetch);
    } catch (error) {
      if (prefetch === 1 || !isOverAckLimit(error)) throw error;
    }
  }
}

/** Change a shard's prefetch in steps, so that no unbatched request is served while several messages are unacknowledged. */
export async function setPrefetch(
  { consumers }: JetStreamManager,
  shard: ConsumerInfo,
  prefetch: number,
): Promise<void> {
  if (prefetchOf(shard) === prefetch && isBatched(shard) === prefetch > 1) return;
  const update = (settings: Partial<ConsumerUpdateConfig>): Promise<ConsumerInfo> =>
    consumers.update(shard.stream_name, shard.name, settings);
  const state = await update({ ...BATCHED, max_ack_pending: 1 });
  if (prefetch === 1 && state.num_ack_pending > 1) return;
  // Let the requests expire that the server had already accepted.
  if (prefetch > 1 && state.num_waiting > 0) await sleep(SINGLE_WAIT_MS);
  await update(prefetchSettings(prefetch));
}
