/** Proof of one claim of a message. A later claim has a new token, which invalidates this one. */
export interface Receipt {
  readonly id: string;
  readonly token: string;
}

/** The order in which messages of one key are dispatched. */
export type OutboxOrder =
  /**
   * In order, across all consumers. A message that is claimed or awaiting a retry blocks the later messages of its key.
   */
  | "strict"
  /** No order is guaranteed. */
  | "loose";

/** The parameters of a claim. */
export interface ClaimRequest {
  /** The claimant's name, for display; never used as a fencing token. */
  readonly owner: string;
  readonly limit: number;
  readonly leaseMs: number;
  readonly order: OutboxOrder;
  /** Exact topics; undefined for all. An empty list claims nothing. */
  readonly topics?: readonly string[];
  /** Skip messages written within this time; default 0. */
  readonly visibilityDelayMs?: number;
  /** Also reclaim this owner's current messages, under a new token. For a process that restarts with the same name. */
  readonly reclaimsOwn?: boolean;
}

/** A claimed message as stored. It is untrusted: `readClaimed` validates it before a handler sees it. */
export interface ClaimedRow extends Receipt {
  readonly topic: string;
  /** Messages of one key stay in order; null for an unordered message. */
  readonly key: string | null;
  readonly payload: Uint8Array;
  /** As stored; normally a map of strings. */
  readonly headers: unknown;
  /** Failed attempts. */
  readonly attempts: number;
  /** Claims, including this one. Crashes increase it without increasing `attempts`. */
  readonly deliveries: number;
  readonly createdAt: Date;
  /** Milliseconds since the first failed attempt; 0 if there is none. */
  readonly failingForMs: number;
}

/** A failed attempt that is to be retried. */
export interface FailedTry {
  readonly receipt: Receipt;
  readonly delayMs: number;
  /** For display. */
  readonly error: string;
  /** Whether it counts as an attempt; an outage does not. */
  readonly counts: boolean;
}

/** Why a message was dead-lettered. */
export type OutboxLetterReason =
  /** It has used all its attempts. */
  | "max_attempts"
  /** It was delivered too often without being settled. */
  | "max_deliveries"
  /** It cannot be read. */
  | "corrupt"
  /** A handler rejected it permanently. */
  | "rejected";

/** A message to dead-letter. */
export interface GivenUp {
  readonly receipt: Receipt;
  readonly reason: OutboxLetterReason;
  /** For display. */
  readonly error: string;
  /** Whether the last failure counts as an attempt. */
  readonly counts: boolean;
  /** Store the dead letter as resolved, so that it needs no operator action. */
  readonly isResolved: boolean;
}

/** A store's counts, for dashboards and alerts. */
export interface OutboxStats {
  /** Messages neither delivered nor dead-lettered, including claimed ones. */
  readonly pending: number;
  /** Undefined when nothing is pending. */
  readonly oldestPendingAgeMs: number | undefined;
  /** Unresolved dead letters. */
  readonly dead: number;
}

/**
 * Storage for an outbox table. Every implementation passes `outboxStorageContract`.
 *
 * All times use the store's clock. A method that ends a claim requires its token and returns how many messages it affected;
 * the others have been claimed by another consumer. An empty list returns 0 without a round trip.
 */
export interface OutboxStorage {
  /**
   * Lease due messages, oldest first, and count a delivery of each. May return fewer than are available. Safe for
   * concurrent callers: no two get the same message, and with strict order no two hold messages of one key. Each call
   * has one new token.
   */
  claim(request: ClaimRequest): Promise<readonly ClaimedRow[]>;
  /** Extend leases. @returns those still held; the others are lost */
  renew(receipts: readonly Receipt[], leaseMs: number): Promise<readonly Receipt[]>;
  /** Mark as delivered; the messages are never claimed again. */
  complete(receipts: readonly Receipt[]): Promise<number>;
  /** Release without an attempt: due again after the delay, as if never claimed. */
  handBack(receipts: readonly Receipt[], delayMs: number): Promise<number>;
  /** Record a failed attempt: due again after the delay. An uncounted attempt does not count as a delivery either. */
  retry(failures: readonly FailedTry[]): Promise<number>;
  /** Atomically replace messages with dead letters. */
  deadLetter(letters: readonly GivenUp[]): Promise<number>;
  /** @param topics - default all */
  stats(topics?: readonly string[]): Promise<OutboxStats>;
  /**
   * Delete delivered messages that were written more than `olderThanMs` ago, and no others. @returns the number deleted
   */
  purge(olderThanMs: number): Promise<number>;
}

/** Notifications that messages may be available. They may be lost or spurious; polling is the fallback. */
export interface OutboxWakeUps {
  listen(onWake: () => void): Promise<{ close(): Promise<void> }>;
}
