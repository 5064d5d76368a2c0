import type { ErrorRecord, NewDeadLetter } from "../dead-letters/letter.ts";
import type { FeedRecord } from "../projects/feed.ts";

/** Identifies one partition of a feed in the stores' project. */
export interface FeedPartition {
  readonly feed: string;
  readonly topic: string;
  /** The partition's index, starting at 0. */
  readonly partition: number;
  /** The feed's partition count. */
  readonly partitions: number;
}

/** The progress of sequencing a topic. */
export interface StreamState {
  /**
   * Whether the stream can be read. It cannot until the events published before its first feed was registered are
   * numbered. `opening`: call `advance` again now. `blocked`: call it again later, because a transaction that is still
   * open may not have seen the feed.
   */
  readonly state: "blocked" | "opening" | "open";
  /** Whether some published events cannot be numbered yet. If so, poll again soon. */
  readonly isHeldBack: boolean;
  /** Identifies the sequence that the positions belong to. */
  readonly lineage: string;
}

/** A request for a page of a topic. */
export interface FeedPageRequest extends FeedPartition {
  /** The last delivered position; 0 for none. */
  readonly after: bigint;
  readonly limit: number;
  /** The size of the page's envelopes together. A larger event is returned alone. A store may ignore this limit. */
  readonly bytesMax?: number;
  /** Exact envelope types; undefined for all. */
  readonly types: readonly string[] | undefined;
}

/** A page of a topic's events, in order. */
export interface FeedPage {
  readonly records: readonly FeedRecord[];
  /**
   * The position up to which the topic was scanned: `records` holds all of this partition's matching events up to it.
   * Undefined if no events follow `after`.
   */
  readonly scannedTo: bigint | undefined;
  /** Number of events deleted from the store before this feed delivered them. */
  readonly gone: number;
  /** Whether `bytesMax` ended the page. */
  readonly isCut?: boolean;
}

/**
 * The events of a topic by position. Every implementation passes `feedStoresContract`.
 *
 * Positions have no gaps and keep the order of each subject. An event that commits late gets a later position, never
 * one below a position that a reader may have seen.
 */
export interface FeedSource {
  /**
   * Assign positions to all events that are ready. Safe for concurrent callers. @throws {UnknownTopicError} if no feed
   * reads the topic
   */
  advance(topic: string): Promise<StreamState>;
  readPage(request: FeedPageRequest): Promise<FeedPage>;
  /**
   * Find an event by its envelope's id and source; undefined if the event or its position was deleted.
   *
   * @param envelope.source - if undefined, the first event with this id matches
   */
  findRecord(
    topic: string,
    envelope: { readonly id: string; readonly source: string | undefined },
  ): Promise<FoundRecord | undefined>;
}

/** An event with its shard and lineage. */
export interface FoundRecord {
  readonly record: FeedRecord;
  /** The shard of the event's subject, which determines its partition: a partition is a set of shards. */
  readonly shard: number;
  readonly lineage: string;
}

/** The fencing token of a partition's leader. A stale token cannot move the cursor. */
export interface FeedFence {
  readonly token: string;
  /**
   * The number of batches started at this position, and never finished, since an earlier leader's lease expired. An
   * expired lease means that the events after the cursor may have crashed that leader. Undefined if no leader crashed.
   */
  readonly suspectTries?: number;
}

/** A request to advance a cursor. */
export interface CursorMove {
  readonly position: bigint;
  /** The leader's fencing token; undefined if the feed runs without leases. */
  readonly fence: FeedFence | undefined;
  /** Dead letters of the skipped events, written atomically with the cursor. */
  readonly letters?: readonly NewDeadLetter[];
  /** Whether to store `letters` as already resolved. */
  readonly closeLetters?: boolean;
}

/** Stores each partition's position. Every implementation passes `feedStoresContract`. */
export interface FeedCursorStore {
  /**
   * The last delivered position; undefined, never 0, before the first delivery.
   *
   * @param fence - if given, `fenced` is returned when another worker leads or an operator has moved the cursor
   * @throws {UnknownFeedError} if the feed is not registered
   * @throws {ForeignCursorError} if the cursor belongs to another topic or lineage
   */
  read(partition: FeedPartition, fence?: FeedFence): Promise<bigint | undefined | "fenced">;
  /**
   * Advance a cursor and reset its consecutive failures. An equal or lower position is ignored without an error.
   *
   * @returns `fenced` if another worker leads; nothing is written then, including dead letters
   */
  advance(partition: FeedPartition, move: CursorMove): Promise<"moved" | "fenced">;
  /**
   * After a leader crash, record an attempt before its batch is delivered. Advancing the cursor or recording a failure
   * clears the count.
   *
   * @param attempt.tries - the attempts started after this position, including this one
   * @returns `fenced` if another worker leads
   */
  noteTry(
    partition: FeedPartition,
    attempt: { readonly after: bigint; readonly tries: number; readonly fence: FeedFence },
  ): Promise<"noted" | "fenced">;
  /** Clear the count of attempts after this position, for a worker that survived its attempt but no longer leads. */
  clearTries(partition: FeedPartition, after: bigint): Promise<void>;
  /**
   * Record a failure of the batch that starts after a position.
   *
   * @returns the consecutive failures at that position; `fenced` if another worker leads
   */
  noteFailure(
    partition: FeedPartition,
    failure: {
      readonly after: bigint;
      readonly error: ErrorRecord;
      /** Whether the failure counts against the batch. False for an outage, which is only displayed. */
      readonly counts: boolean;
      readonly fence: FeedFence | undefined;
    },
  ): Promise<number | "fenced">;
}

/** Leader election for feed partitions. Every implementation passes `feedStoresContract`. */
export interface FeedLeaseStore {
  /**
   * Become the leader.
   *
   * @param typeFilter - the event types that this worker would deliver; see `typeFilterOf`
   * @returns undefined while another worker leads, or the feed is registered with other types or another number of partitions
   * @throws {UnknownFeedError} if the feed is not registered
   */
  acquire(
    partition: FeedPartition,
    leaseMs: number,
    typeFilter?: string,
  ): Promise<FeedFence | undefined>;
  /** @returns false if another worker has taken over */
  renew(partition: FeedPartition, fence: FeedFence, leaseMs: number): Promise<boolean>;
  /** Idempotent. Does nothing if another worker has taken over. */
  release(partition: FeedPartition, fence: FeedFence): Promise<void>;
  /** How many of a feed's partitions each live worker should lead. */
  fairShare(feed: string): Promise<number>;
}

/** The store ports that feeds need. */
export interface FeedStores {
  /** The store's name, for error messages. */
  readonly name: string;
  /**
   * The source of numbered events. Undefined if the store cannot sequence events, in which case feeds reject the store.
   */
  readonly source: FeedSource | undefined;
  readonly cursors: FeedCursorStore;
  /**
   * The lease store. Undefined if the store has no leases, in which case feeds reject it unless `requireLease` is
   * false.
   */
  readonly leases: FeedLeaseStore | undefined;
}
