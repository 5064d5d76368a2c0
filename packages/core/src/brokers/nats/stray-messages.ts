import { sleep } from "../../kernel/wait.ts";
import { shardOfSubject } from "../shard-of-subject.ts";
import { type JetStreamConnection, rawHeadersOf } from "./nats-connection.ts";

const SWEEP_MS = 5_000;
const NOT_COPIED = /^Nats-(Msg-Id$|Expected-)/i;

interface ShardedStream {
  readonly stream: string;
  readonly subjectPrefix: string;
  readonly shards: number;
}

/**
 * Periodically move stray messages to a shard, until the signal is aborted. A topic's stream accepts any last subject
 * token, but its consumers read only shard numbers. A message with any other token is moved to the shard that the token
 * hashes to, in order per token.
 */
export async function moveStrayMessages(
  nats: JetStreamConnection,
  topic: ShardedStream,
  signal: AbortSignal,
): Promise<void> {
  while (!signal.aborted) {
    // Ignore errors: the shards' consumers already report outages, and another worker may have moved a message first.
    await sweep(nats, topic, signal).catch(() => undefined);
    await sleep(SWEEP_MS, { signal });
  }
}

function sweep(
  nats: JetStreamConnection,
  { stream, subjectPrefix, shards }: ShardedStream,
  signal: AbortSignal,
): Promise<void> {
  return nats.manage(`stream '${stream}'`, async ({ streams }) => {
    const { state } = await streams.info(stream, { subjects_filter: `${subjectPrefix}.*` });
    for (const [subject, count] of Object.entries(state.subjects ?? {})) {
      const token = subject.slice(subjectPrefix.length + 1);
      if (/^(0|[1-9]\d*)$/.test(token) && Number(token) < shards) continue;
      for (let moved = 0; moved < count && !signal.aborted; moved += 1) {
        // The cast is needed because the server supports this query, but the client's types declare it only for direct
        // gets.
        const oldest = await streams.getMessage(stream, { next_by_subj: subject } as never);
        if (oldest === null) break;
        await nats.publish(`${subjectPrefix}.${shardOfSubject(token, shards)}`, oldest.data, [
          ...rawHeadersOf(oldest.header).filter(([name]) => !NOT_COPIED.test(name)),
          ["sagascope-subject", subject],
          ["Nats-Msg-Id", `${stream}:${oldest.seq}:${oldest.timestamp}`], // deduplicates the copy if several workers move the same message
        ]);
        await streams.deleteMessage(stream, oldest.seq, false);
      }
    }
  });
}
