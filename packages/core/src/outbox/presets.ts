import type { TimerOptions } from "./outgoing.ts";
import type { QueueSettings } from "./queue/queue-settings.ts";
import type { RelaySettings } from "./relay/relay-settings.ts";
import { exponentialRetry, noRetry } from "./retry/retry-strategies.ts";

/**
 * Relay settings compatible with xstate-statemachine: a message that the destination rejects stays pending, uses no
 * attempt, and ends the current batch.
 */
export const STOP_ON_FAILURE_RELAY: RelaySettings = {
  batchSize: 100,
  concurrency: 1,
  order: "loose",
  leaseMs: 30_000,
  publishTimeoutMs: 30_000,
  retry: noRetry,
  attemptsMax: Number.POSITIVE_INFINITY,
  deliveriesMax: Number.POSITIVE_INFINITY,
  onPoison: "block",
  onFailure: "stop",
  poll: { minMs: 50, maxMs: 50, factor: 1 },
  storageErrorDelayMs: 1_000,
  visibilityDelayMs: 0,
  reclaimsOwn: true,
};

/** Relay settings compatible with txoutbox. */
export const ORDERED_RETRY_RELAY: RelaySettings = {
  batchSize: 50,
  concurrency: 10,
  order: "strict",
  leaseMs: 60_000,
  publishTimeoutMs: 5_000,
  countsNetworkErrors: true,
  retry: exponentialRetry({
    initialMs: 1_000,
    factor: 2,
    maxMs: 300_000,
    jitter: { kind: "around", share: 0.25 },
  }),
  attemptsMax: 10,
  deliveriesMax: 10,
  onPoison: "dead_letter",
  onFailure: "retry",
  poll: { minMs: 50, maxMs: 5_000, factor: 2 },
  storageErrorDelayMs: 1_000,
  visibilityDelayMs: 0,
  reclaimsOwn: false,
};

/** Queue settings compatible with faststream-outbox 0.1.0: a message whose handler fails is dropped, unless it throws `MessageRejectedError` or `NonRetryableError`. */
export const DROP_ON_FAILURE_QUEUE: QueueSettings = {
  concurrency: 1,
  fetchBatchSize: 10,
  order: "loose",
  leaseMs: 300_000,
  retry: noRetry,
  deliveriesMax: Number.POSITIVE_INFINITY,
  onPoison: "drop",
  ackPolicy: "nack_on_error",
  poll: { minMs: 1_000, maxMs: 10_000, factor: 2, jitter: 0.1 },
  storageErrorDelayMaxMs: 30_000,
  flushSize: 1,
  gracefulMs: 15_000,
  visibilityDelayMs: 0,
};

/** Queue settings compatible with later versions of faststream-outbox. */
export const RETRY_THEN_DROP_QUEUE: QueueSettings = {
  ...DROP_ON_FAILURE_QUEUE,
  leaseMs: 60_000,
  retry: exponentialRetry({
    initialMs: 1_000,
    factor: 2,
    maxMs: 300_000,
    attemptsMax: 10,
    jitter: { kind: "added", share: 0.2 },
  }),
};

/**
 * Timer settings compatible with later versions of faststream-outbox: a timer is not written while one with its name is
 * pending or in flight.
 */
export const KEEP_EXISTING_TIMERS: TimerOptions = { whereSet: "keep" };
