import type { SendRedis } from "../redis-streams/redis-shard.ts";

/** The system's name in errors and logs. */
export const NAME = "bullmq";

/** A queue's keys, and the connection to their server. */
export interface QueueKeys {
  readonly send: SendRedis;
  readonly queue: string;
  /** The key of a job, or of one of the queue's structures such as `failed`. */
  readonly key: (name: string) => string;
}

/**
 * Identifies a job by its id and creation time. The id alone is not enough, because an obliterated queue reuses job
 * ids.
 */
export interface JobIdentity {
  readonly id: string;
  readonly timestamp: string;
}

/** Run a script. Scripts return flat lists, which read the same with either client and protocol version. */
export async function evaluate(
  { send, key }: QueueKeys,
  script: string,
  keyNames: readonly string[],
  values: readonly string[],
): Promise<readonly (Buffer | null)[]> {
  const keys = keyNames.map(key);
  const reply = await send(["EVAL", script, String(keys.length), ...keys, ...values]);
  return reply as readonly (Buffer | null)[];
}
