import { newId } from "../../kernel/ids.ts";
import type { Arrival, BrokerSource } from "../broker-driver.ts";
import type { SizedInflow } from "../byte-window.ts";
import { createPullSource } from "../pull-source.ts";
import { createRedisShard, type RedisShard, type SendRedis } from "./redis-shard.ts";
import { CONSUMER_HEARTBEAT } from "./shard-scripts.ts";

export interface RedisSettings {
  readonly keyPrefix: string;
  readonly group: string;
  readonly shards: number;
  readonly leaseMs: number;
}

export interface RedisSourceParts {
  readonly send: SendRedis;
  readonly topic: string;
  readonly settings: RedisSettings;
  /** Create the topic if it is missing. */
  readonly ensure: () => Promise<void>;
  readonly onError: (error: unknown) => void;
}

/** The polling interval. Each poll sends one small command per shard. */
const POLL_INTERVAL_MS = 25;
/** How often the list of consumers is refreshed. */
const MEMBERSHIP_REFRESH_MS = 500;

/** Pulls from the shards assigned to this consumer. A topic's shards are divided among its live consumers. */
export function createRedisSource(inflow: SizedInflow, parts: RedisSourceParts): BrokerSource {
  const { send, topic, settings, ensure } = parts;
  const { keyPrefix, group, shards, leaseMs } = settings;
  const consumer = newId();
  const consumers = `${keyPrefix}:${topic}:${group}:consumers`;
  const all = Array.from({ length: shards }, (_, shard) =>
    createRedisShard({
      send,
      group,
      consumer,
      leaseMs,
      key: `${keyPrefix}:${topic}:${shard}`,
      onExpired: inflow.expired,
    }),
  );
  let assigned: readonly RedisShard[] = [];
  let refreshedAtMs = Number.NEGATIVE_INFINITY;
  let turn = 0;

  const refreshMembership = async (): Promise<void> => {
    if (performance.now() - refreshedAtMs < Math.min(MEMBERSHIP_REFRESH_MS, leaseMs / 4)) return;
    const answer = await send([
      "EVAL",
      CONSUMER_HEARTBEAT,
      "1",
      consumers,
      consumer,
      String(leaseMs),
    ]);
    const names = (answer as readonly Buffer[]).map(String).sort();
    const mine = names.indexOf(consumer);
    assigned = all.filter((_, shard) => shard % names.length === mine);
    refreshedAtMs = performance.now();
  };
  const pull = async (max: number): Promise<readonly Arrival[]> => {
    try {
      await ensure();
      await refreshMembership();
      turn += 1;
      const asked = assigned.map((_, at) => assigned[(at + turn) % assigned.length]).slice(0, max);
      const each = Math.max(1, Math.floor(max / Math.max(1, asked.length)));
      const bytesEach = (inflow.roomBytes?.() ?? Infinity) / asked.length;
      const answers = await Promise.allSettled(
        asked.map((shard) => shard?.take(each, bytesEach) ?? []),
      );
      // Keep the successful shards' messages even if another shard failed. A shard marks the messages that it returns
      // as held, and never returns them again.
      const taken = answers.flatMap((one) => (one.status === "fulfilled" ? one.value : []));
      const failure = answers.find((one) => one.status === "rejected");
      if (failure === undefined) return taken;
      if (taken.length > 0) inflow.push(taken);
      throw failure.reason;
    } catch (error) {
      parts.onError(error);
      throw error;
    }
  };
  const leave = async (): Promise<void> => {
    await send(["ZREM", consumers, consumer]);
  };

  const source = createPullSource(inflow, {
    leaseMs,
    pull,
    idleMs: POLL_INTERVAL_MS,
    renew: async () => {
      await Promise.all(all.map((shard) => shard.renew()));
    },
    close: async () => undefined,
  });
  return {
    ...source,
    async markEnd() {
      const checks = await Promise.all(all.map((shard) => shard.markEnd()));
      return async (notePosition) =>
        (await Promise.all(checks.map((check) => check(notePosition)))).every(Boolean);
    },
    async pause() {
      await source.pause();
      await leave();
    },
  };
}
