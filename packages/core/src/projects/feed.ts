/** Delivers a topic's events to a sink in order, from a durable cursor. */
export interface FeedDefinition {
  /** The feed's name, which must be unique among the project's feeds, relays and machines. */
  readonly name: string;
  /** The topic whose events are delivered. */
  readonly topic: string;
  /** The destination: a sink such as `toWebhook`, or a function. */
  readonly sink: FeedSink | FeedFunction;
  /** Exact envelope types; default all. */
  readonly types?: readonly string[];
  /** Where a new feed begins. Required if the topic already has events that it would deliver. Later it resumes from its cursor. */
  readonly startAt?: FeedStart;
  /**
   * How many workers can share the feed; default 1, at most 64. Each partition has a cursor and a leader of its own, and all
   * events of one subject are in one partition.
   */
  readonly partitions?: number;
  /** Events per batch; default 100. */
  readonly batchSize?: number;
  /** The duration of the partition leader's lease, which is also the failover delay after a crash; default 30,000. */
  readonly leaseMs?: number;
  /** Time from the last successful renewal to the next; default a third of `leaseMs`. 0 renews before each batch. */
  readonly renewMs?: number;
  /**
   * Whether to reject a store that does not support leases; default true. Without a lease, two workers may deliver the
   * same events.
   */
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

/**
 * Where a feed begins. `position` is the first event to deliver; `time` selects the first event recorded at or after
 * it.
 */
export type FeedStart =
  | "earliest"
  | "latest"
  | { readonly position: bigint | number | string }
  | { readonly time: Date };

/**
 * How to handle a batch that the sink rejects:
 *
 * - `block`: retry forever, holding back later events. Nothing is lost.
 * - `dead_letter`: after `afterFailures` consecutive failures, isolate the bad events, skip them, and record them as
 *   open dead letters.
 * - `skip`: the same, but the dead letters are closed immediately, so they need no action.
 *
 * A destination outage, if the sink can recognize it, never counts as a failure.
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
  /** The revision of the instance step that published the event; absent for an external event. */
  readonly revision?: number;
  /** The envelope as it was sent: CloudEvents JSON. */
  readonly envelope: string;
}

/** The context of one batch delivery. */
export interface FeedCall {
  /** Aborted when the batch times out. Anything sent after that may arrive twice, and out of order. */
  readonly signal: AbortSignal;
}

/**
 * Deliver a batch, in order. Throwing means that no event was accepted, unless a `BatchRefusedError` gives the number
 * accepted from the start of the batch. Events may be redelivered: after a crash, a lost lease or an error, delivery
 * resumes after the last event recorded as accepted. The return value is ignored.
 */
export type FeedFunction = (batch: readonly FeedRecord[], call: FeedCall) => Promise<unknown>;

/** A sink's acknowledgement of a batch. */
export interface FeedReceipt {
  /** The number of events that the destination already had. */
  readonly duplicates: number;
}

/** The feed and partition that a sink is opened for. */
export interface FeedSinkContext {
  readonly project: string;
  readonly feed: string;
  readonly topic: string;
  readonly partition: number;
  readonly partitions: number;
  /**
   * Identifies the sequence that positions belong to. It differs for another database, or after a topic is renumbered.
   */
  readonly lineage: string;
}

/** The destination of a feed. The worker that runs the feed opens it once for each partition, and closes what it opened. */
export interface FeedSink {
  /** The sink's kind. Both `kind` and `target` (the address) are displayed, so they must not contain secrets. */
  readonly kind: string;
  readonly target?: string;
  /**
   * Open the sink for one partition.
   *
   * @throws {MissingExtraError} if a package that the sink needs is not installed
   */
  open(context: FeedSinkContext): Promise<OpenFeedSink>;
}

/** An opened sink. */
export interface OpenFeedSink {
  /** Has the same contract as a {@link FeedFunction}. */
  deliver(batch: readonly FeedRecord[], call: FeedCall): Promise<FeedReceipt>;
  /** Close connections. Idempotent. */
  close(): Promise<void>;
}
