import { InvalidConfigError } from "../../kernel/errors.ts";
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

/** How a handler's outcome settles its message. */
export type AckPolicy =
  /** Ack when the handler returns; nack, and so retry, when it throws. */
  | "nack_on_error"
  /** Ack when the handler returns; reject without a retry when it throws. */
  | "reject_on_error"
  /** The handler settles the message itself; a message that it leaves unsettled is rejected. */
  | "manual";

/** Settings of a subscriber. Durations are milliseconds. */
export interface QueueSettings {
  /** Maximum concurrent handlers. Default: 4. */
  readonly concurrency: number;
  /** The number of messages prefetched into this process. Default: 20. */
  readonly fetchBatchSize: number;
  /**
   * `strict` keeps each key's messages in order across all consumers; `loose` guarantees no order. Default: `strict`.
   */
  readonly order: OutboxOrder;
  /**
   * The duration of a claim's lease, which is renewed while the message waits for its handler or is being handled.
   * Default: 30,000.
   */
  readonly leaseMs: number;
  /** Handler timeout; default none. */
  readonly handlerTimeoutMs?: number;
  /**
   * The delay before each retry, and when to stop retrying. Default: 1 second, doubling up to 5 minutes, with jitter.
   */
  readonly retry: RetryStrategy;
  /** Maximum claims of one message; `Infinity` for no limit. With `onPoison: "block"`, only crashes count. Default: 20. */
  readonly deliveriesMax: number;
  /**
   * What happens to a message that is no longer retried: `dead_letter`, `skip`, `block` or `drop`. Default:
   * `dead_letter`.
   */
  readonly onPoison: OutboxPoisonPolicy;
  /**
   * When a handler throws, `nack_on_error` retries its message and `reject_on_error` does not. With `manual`, the
   * handler settles the message itself. Default: `nack_on_error`.
   */
  readonly ackPolicy: AckPolicy;
  /** The polling interval, which grows while the table is empty. Default: 50 ms, doubling up to 5 seconds. */
  readonly poll: PollSettings;
  /** Maximum backoff while the store fails; it starts at 1 second and doubles. Default: 30,000. */
  readonly storageErrorDelayMaxMs: number;
  /**
   * The number of completed messages settled per statement; a larger value means more redeliveries after a crash.
   * Default: 1.
   */
  readonly flushSize: number;
  /** How long `stop` waits for handlers. Default: 15,000. */
  readonly gracefulMs: number;
  /** Skip messages younger than this. Default: 0. */
  readonly visibilityDelayMs: number;
}

/** Default subscriber settings. */
export const QUEUE_DEFAULTS: QueueSettings = {
  concurrency: 4,
  fetchBatchSize: 20,
  order: "strict",
  leaseMs: 30_000,
  retry: exponentialRetry({
    initialMs: 1_000,
    factor: 2,
    maxMs: 300_000,
    attemptsMax: 10,
    jitter: { kind: "added", share: 0.2 },
  }),
  deliveriesMax: 20,
  onPoison: "dead_letter",
  ackPolicy: "nack_on_error",
  poll: { minMs: 50, maxMs: 5_000, factor: 2, jitter: 0.2 },
  storageErrorDelayMaxMs: 30_000,
  flushSize: 1,
  gracefulMs: 15_000,
  visibilityDelayMs: 0,
};

/**
 * Apply the defaults and validate the settings.
 *
 * @throws {InvalidConfigError} naming the invalid setting
 */
export function queueSettingsOf(given: WithRetryPolicy<QueueSettings>): QueueSettings {
  const defined = Object.entries(given).filter(([, value]) => value !== undefined);
  const settings: QueueSettings = {
    ...QUEUE_DEFAULTS,
    // A `RetryPolicy` has its own attempt limit, which the default `deliveriesMax` must not undercut.
    ...(typeof given.retry === "object" && {
      deliveriesMax: given.retry.maxAttempts + QUEUE_DEFAULTS.deliveriesMax,
    }),
    ...Object.fromEntries(defined),
    retry: toRetryStrategy(given.retry ?? QUEUE_DEFAULTS.retry),
  };
  for (const setting of ["concurrency", "fetchBatchSize", "flushSize"] as const) {
    requireCount(setting, settings[setting]);
  }
  requireLimit("deliveriesMax", settings.deliveriesMax);
  for (const setting of ["leaseMs", "storageErrorDelayMaxMs", "gracefulMs"] as const) {
    requireDuration(setting, settings[setting]);
  }
  if (settings.handlerTimeoutMs !== undefined) {
    requireDuration("handlerTimeoutMs", settings.handlerTimeoutMs);
  }
  requireDuration("visibilityDelayMs", settings.visibilityDelayMs, true);
  requireOneOf("order", settings.order, ["strict", "loose"]);
  requireOneOf("onPoison", settings.onPoison, ["dead_letter", "skip", "block", "drop"]);
  requireAckPolicy(settings);
  createAdaptivePoll(settings.poll);
  return settings;
}

function requireAckPolicy({ ackPolicy, onPoison }: QueueSettings): void {
  if ((ackPolicy as string) === "ack_first") {
    const why = "would acknowledge the message before its handler runs, so a crash would lose it";
    throw new InvalidConfigError("ackPolicy", `'ack_first' ${why}`);
  }
  requireOneOf("ackPolicy", ackPolicy, ["nack_on_error", "reject_on_error", "manual"]);
  if (ackPolicy === "reject_on_error" && onPoison === "block") {
    const why = "rejects on the first error, and onPoison 'block' keeps rejected messages forever";
    throw new InvalidConfigError("ackPolicy", `'reject_on_error' ${why}`);
  }
}
