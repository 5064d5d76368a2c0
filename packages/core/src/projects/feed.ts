/** Delivers a topic's events to a sink in order, from a durable cursor. */
export interface FeedDefinition {
  /** Unique among the project's feeds, relays and machines. */
  readonly name: string;
  readonly topic: string;
  readonly sink: FeedSink | FeedFunction;
  /** Exact envelope types; default all. */
  readonly types?: readonly string[];
  /** Where a feed begins when it is registered for the first time; default `earliest`. Later it resumes from its cursor. */
  readonly startAt?: FeedStart;
  /**
   * How many workers can share the feed; default 1, at most 64. Each partition has a cursor and a leader of its own, and all
   * events of one subject are in one partition.
   */
  readonly partitions?: number;
  /** Events per batch; default 100. */
  readonly batchSize?: number;
  /** The leader's lease, and so the failover delay after a crash; default 30,000. */
  readonly leaseMs?: number;
  /** Time between renewals, from the last one that succeeded; default a third of `leaseMs`. 0: before each batch. */
  readonly renewMs?: number;
  /** Whether a store that cannot lease is refused; default true. Without a lease two workers may deliver the same events. */
  readonly requireLease?: boolean;
  /** Fallback polling interval for events that arrived without a notification; default 1,000. */
  readonly pollMs?: number;
  /** Initial backoff, doubled after each consecutive failure; default 1,000, or a quarter of a short lease. */
  readonly retryMinMs?: number;
  /** Maximum backoff, below `leaseMs`; default 10,000, or half of a short lease. */
  readonly retryMaxMs?: number;
  /** Batch timeout; default half the lease time that remains when a renewal is due. */
  readonly timeoutMs?: number;
  /** What to do with an event that the sink keeps rejecting; default `block`. */
  readonly onPoison?: FeedPoisonPolicy;
}

/** Where a feed begins. A position is the first one handed over; a time stands for the first event recorded then or later. */
export type FeedStart =
  | "earliest"
  | "latest"
  | { readonly position: bigint | number | string }
  | { readonly time: Date };

/**
 * What becomes of a batch that the sink refuses:
 *
 * - `block`: it is tried again for ever, and nothing behind it moves. Nothing is lost.
 * - `dead_letter`: after so many failures in a row the bad events are found, left out, and stand as open dead letters.
 * - `skip`: likewise, but the dead letters are closed at once: a record, not a task.
 *
 * An outage of the far side, as far as the sink can tell one, is never counted.
 */
export type FeedPoisonPolicy =
  | "block"
  | { readonly kind: "dead_letter" | "skip"; readonly afterFailures: number };

/** One event as a feed delivers it. */
export interface FeedRecord {
  /** Position in the topic: gapless and never reused. A decimal string, because it can exceed 2^53. */
  readonly position: string;
  readonly topic: string;
  /** The envelope's `id`. */
  readonly id: string;
  readonly source: string;
  readonly type: string;
  readonly subject: string;
  readonly recordedAt: Date;
  /** The step of the machine that published it; absent for an external event. */
  readonly revision?: number;
  /** The envelope as it was sent: CloudEvents JSON. */
  readonly envelope: string;
}

/** What a sink may want to know of the call. */
export interface FeedCall {
  /** Aborted when the batch has taken too long: what is still sent after that may arrive twice, and late. */
  readonly signal: AbortSignal;
}

/**
 * Hand a batch over, in order. Throwing means that none of it was taken; a `BatchRefusedError` says how many from its front
 * were. The same events may come again: after a crash, a lost lease or an error, from the last one that was noted as taken.
 * What it returns is ignored.
 */
export type FeedFunction = (batch: readonly FeedRecord[], call: FeedCall) => Promise<unknown>;

/** What a sink says of a batch that it took. */
export interface FeedReceipt {
  /** Events that the far side had already. */
  readonly duplicates: number;
}

/** Which partition of which feed a sink is opened for. */
export interface FeedSinkContext {
  readonly project: string;
  readonly feed: string;
  readonly topic: string;
  readonly partition: number;
  readonly partitions: number;
  /** What the positions belong to: another database, or a topic numbered anew, has another. */
  readonly lineage: string;
}

/** The destination of a feed. The worker that runs the feed opens it once for each partition, and closes what it opened. */
export interface FeedSink {
  /** Kind and address, for display; must not contain secrets. */
  readonly kind: string;
  readonly target?: string;
  /** @throws {MissingExtraError} if a package it needs is not installed */
  open(context: FeedSinkContext): Promise<OpenFeedSink>;
}

/** A sink in use. */
export interface OpenFeedSink {
  /** As a {@link FeedFunction}. */
  deliver(batch: readonly FeedRecord[], call: FeedCall): Promise<FeedReceipt>;
  /** Let go of connections. May be repeated. */
  close(): Promise<void>;
}
