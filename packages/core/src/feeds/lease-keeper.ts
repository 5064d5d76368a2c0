import { InvalidConfigError } from "../kernel/errors.ts";
import type { Logger } from "../kernel/logger.ts";
import type { FeedFence, FeedLeaseStore, FeedPartition } from "./feed-stores.ts";

export type LeaseState = "held" | "unavailable";

/** Holds the lease of one partition across cycles. */
export interface LeaseKeeper {
  /** Renew the lease if it is due, or try once to acquire it. */
  ensure(): Promise<LeaseState>;
  /** @returns false if the lease is lost */
  renewIfDue(): Promise<boolean>;
  /** Release the lease. Idempotent. If the store is unreachable, the lease expires unless it is renewed first. */
  release(): Promise<void>;
  /** Discard the lease locally, without contacting the store, because another worker holds it. */
  drop(): void;
  /** The lease's fencing token. Undefined while this worker does not lead, or if the feed runs without leases. */
  fence(): FeedFence | undefined;
  isLeading(): boolean;
}

export interface LeaseKeeperOptions {
  readonly leases: FeedLeaseStore;
  readonly partition: FeedPartition;
  readonly typeFilter?: string;
  readonly leaseMs: number;
  /**
   * The time between renewals, measured from the last successful renewal or acquisition. Lease traffic therefore
   * depends on time, not on the number of batches or cycles.
   */
  readonly renewMs: number;
  readonly nowMs: () => number;
  readonly logger: Logger;
}

export function createLeaseKeeper(options: LeaseKeeperOptions): LeaseKeeper {
  const { leases, partition, leaseMs, renewMs, nowMs, logger } = options;
  let fence: FeedFence | undefined;
  let heldSinceMs = 0;

  const acquire = async (): Promise<LeaseState> => {
    const askedAtMs = nowMs();
    fence = await leases.acquire(partition, leaseMs, options.typeFilter);
    heldSinceMs = askedAtMs; // the store starts the lease no earlier than this, so its remaining time is never overestimated
    return fence === undefined ? "unavailable" : "held";
  };

  const renewIfDue = async (): Promise<boolean> => {
    if (fence === undefined) return false;
    const askedAtMs = nowMs();
    if (askedAtMs - heldSinceMs < renewMs) return true;
    const renewed = await leases.renew(partition, fence, leaseMs);
    if (renewed) heldSinceMs = askedAtMs;
    else fence = undefined;
    return renewed;
  };

  return {
    ensure: async () => ((await renewIfDue()) ? "held" : acquire()),
    renewIfDue,
    async release() {
      if (fence === undefined) return;
      try {
        await leases.release(partition, fence);
        fence = undefined;
      } catch (error) {
        heldSinceMs = Number.NEGATIVE_INFINITY; // the lease may still be held: force a renewal before the next batch
        logger.warn("a feed's lease could not be released: it will expire", {
          error,
          ...partition,
        });
      }
    },
    drop() {
      fence = undefined;
    },
    fence: () => fence,
    isLeading: () => fence !== undefined,
  };
}

/** A no-op keeper for feeds with `requireLease: false`; it always reports leadership. */
export function unleased(): LeaseKeeper {
  return {
    ensure: async () => "held",
    renewIfDue: async () => true,
    release: async () => undefined,
    drop: () => undefined,
    fence: () => undefined,
    isLeading: () => true,
  };
}

/**
 * The lease store of a feed that needs one.
 *
 * @throws {InvalidConfigError} naming the store and the setting, if there is none
 */
export function requireLeases(
  leases: FeedLeaseStore | undefined,
  feed: string,
  store: string,
): FeedLeaseStore {
  if (leases !== undefined) return leases;
  throw new InvalidConfigError(
    "requireLease",
    `of feed '${feed}' needs leases, which store '${store}' does not support: set it to false to run without them`,
  );
}
