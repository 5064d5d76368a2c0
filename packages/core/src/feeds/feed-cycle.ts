import { InvalidConfigError } from "../kernel/errors.ts";
import type { Logger } from "../kernel/logger.ts";
import type { FeedDefinition } from "../projects/feed.ts";
import { type FeedSettings, typeFilterOf } from "../projects/feed-settings.ts";
import { createFeedBatchDelivery } from "./batch-delivery.ts";
import { type DrainParts, drainFeed } from "./drain-feed.ts";
import type { FeedLetterContext } from "./feed-letter.ts";
import type { FeedPartition, FeedSource, FeedStores } from "./feed-stores.ts";
import { createLeaseKeeper, requireLeases, unleased } from "./lease-keeper.ts";
import type { SinkInUse } from "./sink-in-use.ts";
import type { FeedCycleResult } from "./tally.ts";

/** Runs one partition of a feed on demand: for the worker's loop, cron jobs and tests. */
export interface FeedCycle {
  /**
   * Acquire the lease and deliver all available events in batches, advancing the cursor only after the sink has
   * accepted each batch. Stops before the next batch if the lease is lost. Concurrent calls are queued and never
   * overlap.
   *
   * @throws the sink's error, after recording the failure; the cursor stays before the failed events
   * @throws {StoreUnavailableError} if the store cannot be reached
   * @throws {ForeignCursorError | UnknownFeedError} if the feed does not match its registration
   */
  runOnce(): Promise<FeedCycleResult>;
  /** Renew the lease, if it is held and due, without delivering anything. */
  keepLease(): Promise<void>;
  /** Release the lease. Idempotent. */
  release(): Promise<void>;
  /** Start no further batch; the running cycle ends as `completed`. */
  stop(): void;
  state(): FeedCycleState;
}

/** The outcome of recent cycles, for logs and metrics. */
export interface FeedCycleState {
  readonly isLeading: boolean;
  readonly runsWithoutLease: boolean;
  /** The latest cycle's error; undefined after a successful cycle. */
  readonly lastError: unknown;
  /** The error of the most recently skipped event. */
  readonly lastSkippedError: unknown;
}

export interface FeedCycleOptions {
  readonly definition: FeedDefinition;
  readonly settings: FeedSettings;
  readonly batchBytesMax?: number;
  readonly partition: FeedPartition;
  readonly stores: FeedStores;
  readonly sink: SinkInUse;
  readonly letters: FeedLetterContext;
  readonly nowMs: () => number;
  readonly logger: Logger;
}

/**
 * @throws {InvalidConfigError} if the store has no source of events, or no leases where the feed needs them
 */
export function createFeedCycle(options: FeedCycleOptions): FeedCycle {
  const { definition, settings, partition, stores, logger } = options;
  const source = requireSource(stores, definition.name);
  const lease = settings.requireLease
    ? createLeaseKeeper({
        leases: requireLeases(stores.leases, definition.name, stores.name),
        partition,
        leaseMs: settings.leaseMs,
        renewMs: settings.renewMs,
        typeFilter: typeFilterOf(definition),
        nowMs: options.nowMs,
        logger,
      })
    : unleased();
  let lastError: unknown;
  let lastSkippedError: unknown;
  let isStopping = false;
  const handover = createFeedBatchDelivery({
    ...options,
    policy: settings.onPoison,
    cursors: stores.cursors,
    readAfter: async ({ position }, limit) => {
      const request = { after: BigInt(position), limit, bytesMax: options.batchBytesMax };
      return (await source.readPage({ ...partition, ...request, types: definition.types })).records;
    },
    lease,
    onSkipped: (error) => {
      lastSkippedError = error;
    },
  });

  const parts: DrainParts = {
    partition,
    source,
    lease,
    handover,
    logger,
    batchSize: settings.batchSize,
    batchBytesMax: options.batchBytesMax,
    types: definition.types,
    cursors: stores.cursors,
    isStopping: () => isStopping,
  };

  const run = async (): Promise<FeedCycleResult> => {
    try {
      const result = await drainFeed(parts);
      lastError = undefined;
      return result;
    } catch (error) {
      lastError = error;
      throw error;
    }
  };

  let last: Promise<unknown> = Promise.resolve();
  return {
    runOnce() {
      const next = last.then(run, run);
      last = next;
      return next;
    },
    keepLease: async () => void (await lease.renewIfDue()),
    release: () => lease.release(),
    stop() {
      isStopping = true;
    },
    state: () => ({
      isLeading: lease.isLeading(),
      runsWithoutLease: !settings.requireLease,
      lastError,
      lastSkippedError,
    }),
  };
}

function requireSource({ source, name }: FeedStores, feed: string): FeedSource {
  if (source !== undefined) return source;
  throw new InvalidConfigError(
    "stores",
    `of feed '${feed}': store '${name}' cannot sequence its events, which a feed needs`,
  );
}
