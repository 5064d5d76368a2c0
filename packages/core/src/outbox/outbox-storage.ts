import type { SetupWarning } from "../kernel/setup-warning.ts";

/** Proof of one claim of a message. A later claim of the message gets a new token, which invalidates this receipt. */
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
  /** The exact topic names to claim from; undefined for all topics. An empty list claims nothing. */
  readonly topics?: readonly string[];
  /** Skip messages written within the last this many milliseconds; default 0. */
  readonly visibilityDelayMs?: number;
  /**
   * Whether to also reclaim the messages that this owner currently holds, under a new token. Meant for a process that
   * restarts with the same name.
   */
  readonly reclaimsOwn?: boolean;
}

/** A claimed message as stored. It is untrusted: `readClaimed` validates it before a handler sees it. */
export interface ClaimedRow extends Receipt {
  readonly topic: string;
  /** The ordering key: messages with the same key stay in order. Null for an unordered message. */
  readonly key: string | null;
  readonly payload: Uint8Array;
  /** The headers as stored; normally a map of strings. */
  readonly headers: unknown;
  /** The number of failed attempts. */
  readonly attempts: number;
  /** The number of claims, including this one. A crash increases this count without increasing `attempts`. */
  readonly deliveries: number;
  readonly createdAt: Date;
  /** Milliseconds since the first failed attempt; 0 if there is none. */
  readonly failingForMs: number;
  /** Why the store cannot read the row, such as `its payload is NULL`. Such a row is corrupt, and never dispatched. */
  readonly defect?: string;
}

/** A failed attempt that is to be retried. */
export interface FailedTry {
  readonly receipt: Receipt;
  readonly delayMs: number;
  /** The error text, for display. */
  readonly error: string;
  /** Whether the failure counts as an attempt; an outage does not. */
  readonly counts: boolean;
}

/** Why a message was dead-lettered. */
export type OutboxLetterReason =
  /** The message has used all its attempts. */
  | "max_attempts"
  /** The message was delivered too often without being settled. */
  | "max_deliveries"
  /** The message cannot be read. */
  | "corrupt"
  /** A handler rejected the message permanently. */
  | "rejected";

/** A message to dead-letter. */
export interface GivenUp {
  readonly receipt: Receipt;
  readonly reason: OutboxLetterReason;
  /** The error text, for display. */
  readonly error: string;
  /** Whether the last failure counts as an attempt. */
  readonly counts: boolean;
  /** Whether to store the dead letter as resolved, so that it needs no operator action. */
  readonly isResolved: boolean;
}

/** A store's counts, for dashboards and alerts. */
export interface OutboxStats {
  /** Messages neither delivered nor dead-lettered, including claimed ones. */
  readonly pending: number;
  /** The age of the oldest pending message; undefined when nothing is pending. */
  readonly oldestPendingAgeMs: number | undefined;
  /** Unresolved dead letters. */
  readonly dead: number;
}

/**
 * Storage for an outbox table. Every implementation passes `outboxStorageContract`.
 *
 * All times use the store's clock. A method that ends a claim requires the claim's token and returns how many messages
 * it affected; any unaffected messages have been claimed by another consumer. An empty list returns 0 without a round
 * trip.
 */
export interface OutboxStorage {
  /**
   * Lease due messages, oldest first, and count a delivery of each. May return fewer than are available. Safe for
   * concurrent callers: no two callers get the same message, and with strict order no two callers hold messages of the
   * same key. All messages of one call share one new token.
   */
  claim(request: ClaimRequest): Promise<readonly ClaimedRow[]>;
  /**
   * Extend leases.
   *
   * @returns the receipts that are still held; the leases of the others are lost
   */
  renew(receipts: readonly Receipt[], leaseMs: number): Promise<readonly Receipt[]>;
  /** Mark as delivered; the messages are never claimed again. */
  complete(receipts: readonly Receipt[]): Promise<number>;
  /**
   * Release messages without counting an attempt. They are due again after the delay, as if they had never been
   * claimed.
   */
  handBack(receipts: readonly Receipt[], delayMs: number): Promise<number>;
  /**
   * Record failed attempts. Each message is due again after its delay. A failure that does not count as an attempt does
   * not count as a delivery either.
   */
  retry(failures: readonly FailedTry[]): Promise<number>;
  /** Atomically replace messages with dead letters. */
  deadLetter(letters: readonly GivenUp[]): Promise<number>;
  /**
   * Count pending messages and unresolved dead letters.
   *
   * @param topics - the topics to count; default all
   */
  stats(topics?: readonly string[]): Promise<OutboxStats>;
  /**
   * Delete delivered messages that were written more than `olderThanMs` ago, and no others. @returns the number deleted
   */
  purge(olderThanMs: number): Promise<number>;
  /** Find faults in the table's layout that cause no error. Relays and queues log them once. */
  findWarnings?(): Promise<readonly OutboxWarning[]>;
}

/** A fault in an outbox table's layout. */
export type OutboxWarning = SetupWarning;

/** Notifications that messages may be available. They may be lost or spurious; polling is the fallback. */
export interface OutboxWakeUps {
  listen(onWake: () => void): Promise<{ close(): Promise<void> }>;
}
