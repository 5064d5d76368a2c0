import { serverOf } from "../../../brokers/broker-server.ts";
import {
  borrowRedis,
  connectRedis,
  type RedisClient,
  type RedisConnection,
} from "../../../brokers/redis-streams/redis-connection.ts";
import { redisLayout } from "../../../brokers/redis-streams/redis-layout.ts";
import { perShard } from "../../../brokers/topic-layout.ts";
import { InvalidConfigError } from "../../../kernel/errors.ts";
import { isError } from "../../../kernel/realm.ts";
import { withinTime } from "../../../kernel/within-time.ts";
import type { FeedReceipt, FeedRecord, FeedSink, FeedSinkContext } from "../../../projects/feed.ts";
import { withFeedLayout } from "../../../projects/feed-layout.ts";
import { cloudEventEncoding } from "../../encoding/cloud-event-encoding.ts";
import { encodeFront, type FeedEncoding } from "../../encoding/feed-encoding.ts";
import { BatchRefusedError } from "../../errors.ts";
import {
  type AppendAnswer,
  appendCommand,
  readAppendAnswer,
  type StreamTarget,
} from "./append-script.ts";
import { ForeignStreamError, RedisUnavailableError } from "./errors.ts";

const DEFAULT_KEY_PREFIX = "sagascope";

export interface RedisStreamOptions {
  /** A `redis://…` URL, which requires the package `redis` or `ioredis`. Set either `url` or `client`. */
  readonly url?: string;
  /** A connected client of `redis` or `ioredis`; the feed never closes it. */
  readonly client?: RedisClient;
  /** The prefix of the stream's key; default `sagascope`. */
  readonly keyPrefix?: string;
  /**
   * The stream's name; defaults to the feed's name. The stream's key is `<keyPrefix>:<stream>`, followed by
   * `:<partition>/<partitions>` if the feed has several partitions.
   */
  readonly stream?: string;
  /** Maximum number of entries; default unlimited. Trimming removes entries that a slow reader has not read yet. */
  readonly maxLength?: number;
  /** Trim approximately (`~`), which is much cheaper; default true. */
  readonly approximate?: boolean;
  /** How events are encoded; CloudEvents by default. */
  readonly encoding?: FeedEncoding;
}

/**
 * Append events to a Redis Stream under ids made of their positions (`42-0`), so that a redelivered event is not added
 * twice. Needs Redis 5 or later, and permission to run scripts.
 *
 * @throws {InvalidConfigError} if a setting cannot be used
 */
export function toRedisStream(options: RedisStreamOptions): FeedSink {
  checkOptions(options);
  const { encoding = cloudEventEncoding, url, client } = options;
  const sink: FeedSink = {
    kind: "redis stream",
    target: `${options.keyPrefix ?? DEFAULT_KEY_PREFIX}:${options.stream ?? "<feed>"}`,
    async open(context) {
      const target = targetOf(options, context);
      let connection: RedisConnection | undefined;
      const connect = async (): Promise<RedisConnection> => {
        if (client !== undefined) return borrowRedis(client);
        return await connectRedis(url ?? "").catch(blameRedis);
      };
      const close = async (): Promise<void> => {
        const closing = connection;
        connection = undefined;
        await closing?.close();
      };
      const append = async (
        batch: readonly FeedRecord[],
        signal: AbortSignal,
      ): Promise<FeedReceipt> => {
        connection ??= await connect();
        const opened = connection;
        try {
          return await withinTime({ timeoutMs: undefined, signal }, () =>
            appendBatch(opened, target, batch, encoding),
          );
        } catch (error) {
          if (isOutage(error) || signal.aborted) await close(); // the next attempt reconnects
          throw error;
        }
      };
      return { deliver: (batch, { signal }) => append(batch, signal), close };
    },
  };
  return withFeedLayout(sink, (feed, partitions) => ({
    server: serverOf("redis-streams", { url }),
    layout: {
      ...redisLayout(options)(
        perShard(partitions, (partition) => keyOf(options, { feed, partition, partitions })),
      ),
      ...(encoding === cloudEventEncoding ? { field: "event" } : { encoding: "custom" }),
    },
  }));
}

async function appendBatch(
  connection: RedisConnection,
  target: StreamTarget,
  batch: readonly FeedRecord[],
  encoding: FeedEncoding,
): Promise<FeedReceipt> {
  const { encoded, failure } = encodeFront(encoding, batch);
  const entries = encoded.map((record, index) => ({
    position: batch[index]?.position ?? "",
    record,
  }));
  let duplicates = 0;
  if (entries.length > 0) {
    const answer = await connection.send(appendCommand(target, entries)).catch(blameRedis);
    duplicates = duplicatesOf(readAppendAnswer(answer), target.key);
  }
  if (failure !== undefined) throw new BatchRefusedError(encoded.length, failure.error);
  return { duplicates };
}

function duplicatesOf(answer: AppendAnswer, key: string): number {
  switch (answer.kind) {
    case "ok":
      return answer.duplicates;
    case "foreign":
      throw new ForeignStreamError(key, `holds positions of another store ('${answer.lineage}')`);
    case "clash": {
      const theirs = answer.theirs === "" ? "nothing" : `'${answer.theirs}'`;
      const problem = `holds ${theirs} at ${answer.id}, where '${answer.ours}' belongs`;
      throw new BatchRefusedError(answer.taken, new ForeignStreamError(key, problem));
    }
    case "error":
      throw new BatchRefusedError(answer.taken, new RedisUnavailableError(answer.message));
  }
}

function blameRedis(error: unknown): never {
  if (!isError(error) || "fault" in error) throw error;
  throw new RedisUnavailableError(error.message, { cause: error });
}

function isOutage(error: unknown): boolean {
  const cause = error instanceof BatchRefusedError ? error.cause : error;
  return cause instanceof RedisUnavailableError;
}

function keyOf(
  options: RedisStreamOptions,
  { feed, partition, partitions }: Pick<FeedSinkContext, "feed" | "partition" | "partitions">,
): string {
  const { keyPrefix = DEFAULT_KEY_PREFIX, stream = feed } = options;
  return `${keyPrefix}:${stream}${partitions === 1 ? "" : `:${partition}/${partitions}`}`;
}

function targetOf(options: RedisStreamOptions, context: FeedSinkContext): StreamTarget {
  return {
    key: keyOf(options, context),
    lineage: context.lineage,
    maxLength: options.maxLength,
    approximate: options.approximate ?? true,
  };
}

function checkOptions({ url, client, keyPrefix, stream, maxLength }: RedisStreamOptions): void {
  if ((url === undefined) === (client === undefined)) {
    throw new InvalidConfigError("url", "or client is required, but not both");
  }
  if (url !== undefined && !/^rediss?:\/\//.test(url)) {
    throw new InvalidConfigError("url", "must be a redis:// or rediss:// URL");
  }
  if (keyPrefix?.trim() === "") throw new InvalidConfigError("keyPrefix", "must not be blank");
  if (stream?.trim() === "") throw new InvalidConfigError("stream", "must not be blank");
  if (maxLength !== undefined && !(Number.isInteger(maxLength) && maxLength >= 1)) {
    throw new InvalidConfigError("maxLength", `must be an integer of at least 1, got ${maxLength}`);
  }
}
