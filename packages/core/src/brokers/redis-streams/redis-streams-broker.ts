import { InvalidConfigError } from "../../kernel/errors.ts";
import { isError } from "../../kernel/realm.ts";
import type { Broker } from "../broker.ts";
import type { BrokerDriver } from "../broker-driver.ts";
import type { BrokerOptions } from "../broker-options.ts";
import { checkUrl, checkWhole, shardMismatch } from "../check-broker-options.ts";
import { createBroker } from "../create-broker.ts";
import { BrokerDeniedError, BrokerNotReadyError } from "../errors.ts";
import { shardOfSubject } from "../shard-of-subject.ts";
import { createTopicCache } from "../topic-cache.ts";
import { perShard } from "../topic-layout.ts";
import { CLUSTER_HELP, NAME, redisCommands } from "./redis-commands.ts";
import type { RedisClient } from "./redis-connection.ts";
import { redisExisting } from "./redis-existing.ts";
import { redisLayout } from "./redis-layout.ts";
import type { SendRedis } from "./redis-shard.ts";
import { createRedisSource, type RedisSettings } from "./redis-source.ts";

/** Redis Streams, from Redis 6.2 on. */
export interface RedisStreamsOptions extends BrokerOptions {
  /**
   * `redis://…` or `rediss://…`, credentials included; needs the package `redis` or `ioredis`. Give either `url` or
   * `client`.
   */
  readonly url?: string;
  /** A connected client of `redis` or `ioredis`. The broker never closes it. */
  readonly client?: RedisClient;
  /** Streams are `<keyPrefix>:<topic>:<shard>`; default `sagascope`. */
  readonly keyPrefix?: string;
  /** Consumers of one group share a topic's messages, and each group receives all of them; default `sagascope`. */
  readonly group?: string;
  /**
   * Streams per topic, which limits how many consumers can share it; default 8. A client with a different value is
   * rejected.
   */
  readonly shards?: number;
  /** Lease after which other consumers take over a silent consumer's messages; default 15,000. */
  readonly leaseMs?: number;
  /** Timeout of each call; default 5,000. */
  readonly timeoutMs?: number;
}

const SHARDS = 8;
const LEASE_MS = 15_000;
const TIMEOUT_MS = 5_000;
/** Matches the error that means the server lost the stream or group, so that the topic must be recreated. */
const GROUP_MISSING = /NOGROUP/;

/**
 * A broker on Redis Streams: one stream per shard, each owned by one consumer at a time. An entry is deleted once every
 * group has acknowledged it.
 *
 * @throws {InvalidConfigError} if a setting cannot be used
 */
export function redisStreamsBroker(options: RedisStreamsOptions): Broker {
  return createBroker(() => redisStreamsDriver(options), options);
}

function redisStreamsDriver(options: RedisStreamsOptions): BrokerDriver {
  checkOptions(options);
  const { keyPrefix = "sagascope", group = "sagascope", shards = SHARDS } = options;
  const { leaseMs = LEASE_MS, timeoutMs = TIMEOUT_MS, url = "", client } = options;
  const { send, close } = redisCommands({ url, client, timeoutMs });
  const settings: RedisSettings = { keyPrefix, group, shards, leaseMs };
  const layoutOf = redisLayout(options);
  const keyOf = (topic: string, shard: number) => `${keyPrefix}:${topic}:${shard}`;
  const topics = createTopicCache((topic) => makeTopic(send, settings, topic));

  return {
    name: NAME,
    capabilities: {
      delaysAlone: true,
      countsRedeliveries: true,
      survivesRestart: "depends on the server's persistence: enable `appendonly`",
    },
    async publish({ topic, subject, body, contentType }) {
      await topics.ensure(topic);
      const key = keyOf(topic, shardOfSubject(subject, shards));
      await send(["XADD", key, "*", "contentType", contentType, "event", Buffer.from(body)]);
    },
    open: (topic, inflow) =>
      createRedisSource(inflow, {
        send,
        topic,
        settings,
        ensure: () => topics.ensure(topic),
        onError: (error) => {
          if (isError(error) && GROUP_MISSING.test(error.message)) topics.forget(topic);
        },
      }),
    layoutOf: (topic) => ({
      ...layoutOf(perShard(shards, (shard) => keyOf(topic, shard))),
      group,
      field: "event",
    }),
    createTopics: async (names) => {
      for (const name of names) await topics.ensure(name);
    },
    async ping() {
      await send(["PING"]).catch((error: unknown) => {
        // This answer proves that the server accepts the credentials. Reading and publishing need no `PING`.
        if (!(error instanceof BrokerDeniedError && error.message.includes("NOPERM"))) throw error;
      });
      if (client !== undefined) return;
      const cluster = await send(["CLUSTER", "INFO"]).catch(() => ""); // a standalone server answers with an error
      if (Number(/cluster_size:(\d+)/.exec(String(cluster))?.[1]) > 1)
        throw new BrokerNotReadyError(NAME, CLUSTER_HELP);
    },
    existing: redisExisting(send, leaseMs, keyPrefix, layoutOf),
    close,
  };
}

/** Create the streams and groups. The first client to create a topic sets its shard count. */
async function makeTopic(send: SendRedis, settings: RedisSettings, topic: string): Promise<void> {
  const { keyPrefix, group, shards } = settings;
  const key = `${keyPrefix}:${topic}`;
  await send(["SET", key, String(shards), "NX"]);
  const agreed = String(await send(["GET", key]));
  if (agreed !== String(shards)) {
    throw shardMismatch(topic, agreed, shards);
  }
  for (let shard = 0; shard < shards; shard += 1) {
    const make = ["XGROUP", "CREATE", `${key}:${shard}`, group, "0", "MKSTREAM"];
    await send(make).catch((error: unknown) => {
      if (!(isError(error) && error.message.includes("BUSYGROUP"))) throw error;
    });
  }
}

function checkOptions({ url, client, shards = SHARDS, leaseMs = LEASE_MS }: RedisStreamsOptions) {
  if ((url === undefined) === (client === undefined)) {
    throw new InvalidConfigError("url", "or client is required, but not both");
  }
  if (url !== undefined) checkUrl("Redis", url, ["redis", "rediss"]);
  checkWhole("shards", shards, 1, 1_024);
  checkWhole("leaseMs", leaseMs, 100, 3_600_000);
}
