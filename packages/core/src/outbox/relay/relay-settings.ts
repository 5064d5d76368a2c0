import { requireCount, requireDuration, requireLimit, requireOneOf } from "../check-settings.ts";
import type { OutboxOrder } from "../outbox-storage.ts";
import {
  exponentialRetry,
  toRetryStrategy,
  type WithRetryPolicy,
} from "../retry/retry-strategies.ts";
import type { RetryStrategy } from "../retry/retry-strategy.ts";
import { createAdaptivePoll, type PollSettings } from "../work/adaptive-poll.ts";
import type { OutboxPoisonPolicy } from "../work/decide-failure.ts";

/** Settings of a relay. Durations are milliseconds. */
export interface RelaySettings {
  /** The exact topic names to relay; undefined for all topics. */
  readonly topics?: readonly string[];
  /** The maximum number of messages claimed per round. Default: 100. */
  readonly batchSize: number;
  /** The maximum number of keys published concurrently. Default: 16. */
  readonly concurrency: number;
  /**
   * `strict` keeps each key's messages in order across all consumers; `loose` guarantees no order. Default: `strict`.
   */
  readonly order: OutboxOrder;
  /**
   * The duration of a claim's lease. Leases are renewed during a round, so this only determines how long a crashed
   * relay's messages wait. Default: 30,000.
   */
  readonly leaseMs: number;
  /** Count timeouts, connection errors and HTTP 429, 502, 503 and 504 as attempts instead of treating them as outages; default false. */
  readonly countsNetworkErrors?: boolean;
  /** The timeout of one publish. A publish that takes longer is aborted and retried. Default: 5,000. */
  readonly publishTimeoutMs: number;
  /**
   * The delay before each retry, and when to stop retrying. Default: 1 second, doubling up to 5 minutes, with jitter.
   */
  readonly retry: RetryStrategy;
  /** Maximum attempts per message; `Infinity` for as many as the strategy allows. Default: 10. */
  readonly attemptsMax: number;
  /**
   * Maximum claims per message; `Infinity` for no limit. A message has more claims than attempts if a relay crashes on
   * it. With `onPoison: "block"`, only crashes count. Default: 20.
   */
  readonly deliveriesMax: number;
  /**
   * What happens to a message that is no longer retried: `dead_letter`, `skip`, `block` or `drop`. Default:
   * `dead_letter`.
   */
  readonly onPoison: OutboxPoisonPolicy;
  /**
   * `retry` retries each failed message individually. `stop` ends the round at the first failure, and releases the
   * unpublished messages without counting an attempt. Default: `retry`.
   */
  readonly onFailure: "retry" | "stop";
  /** The polling interval, which grows while the table is empty. Default: 50 ms, doubling up to 5 seconds. */
  readonly poll: PollSettings;
  /**
   * Delay after a round that failed because of the store or, with `onFailure: "stop"`, the destination. Default: 1,000.
   */
  readonly storageErrorDelayMs: number;
  /** Skip messages younger than this. Default: 0. */
  readonly visibilityDelayMs: number;
  /** Whether a relay restarted under the same owner name immediately reclaims its messages. Default: false. */
  readonly reclaimsOwn: boolean;
}

/** Default relay settings. */
export const RELAY_DEFAULTS: RelaySettings = {
  batchSize: 100,
  concurrency: 16,
  order: "strict",
  leaseMs: 30_000,
  publishTimeoutMs: 5_000,
  retry: exponentialRetry({
    initialMs: 1_000,
    factor: 2,
    maxMs: 300_000,
    jitter: { kind: "around", share: 0.25 },
  }),
  attemptsMax: 10,
  deliveriesMax: 20,
  onPoison: "dead_letter",
  onFailure: "retry",
  poll: { minMs: 50, maxMs: 5_000, factor: 2, jitter: 0.2 },
  storageErrorDelayMs: 1_000,
  visibilityDelayMs: 0,
  reclaimsOwn: false,
};

/**
 * Apply the defaults and validate the settings.
 *
 * @throws {InvalidConfigError} naming the invalid setting
 */
export function relaySettingsOf(given: WithRetryPolicy<RelaySettings>): RelaySettings {
  const defined = Object.entries(given).filter(([, value]) => value !== undefined);
  const settings: RelaySettings = {
    ...RELAY_DEFAULTS,
    // A `RetryPolicy` has its own attempt limit, which the default limits must not undercut.
    ...(typeof given.retry === "object" && {
      attemptsMax: Number.POSITIVE_INFINITY,
      deliveriesMax: given.retry.maxAttempts + RELAY_DEFAULTS.deliveriesMax,
    }),
    ...Object.fromEntries(defined),
    retry: toRetryStrategy(given.retry ?? RELAY_DEFAULTS.retry),
  };
  requireCount("batchSize", settings.batchSize);
  requireCount("concurrency", settings.concurrency);
  requireLimit("attemptsMax", settings.attemptsMax);
  requireLimit("deliveriesMax", settings.deliveriesMax);
  requireDuration("leaseMs", settings.leaseMs);
  requireDuration("publishTimeoutMs", settings.publishTimeoutMs);
  requireDuration("storageErrorDelayMs", settings.storageErrorDelayMs, true);
  requireDuration("visibilityDelayMs", settings.visibilityDelayMs, true);
  requireOneOf("order", settings.order, ["strict", "loose"]);
  requireOneOf("onFailure", settings.onFailure, ["retry", "stop"]);
  requireOneOf("onPoison", settings.onPoison, ["dead_letter", "skip", "block", "drop"]);
  createAdaptivePoll(settings.poll);
  return settings;
}

/** The duration of a round in which all messages have different keys and every publish times out. */
export function worstCaseRoundMs(
  settings: Pick<RelaySettings, "batchSize" | "concurrency" | "publishTimeoutMs">,
): number {
  const { batchSize, concurrency, publishTimeoutMs } = settings;
  return Math.ceil(batchSize / concurrency) * publishTimeoutMs;
}
