/** The worker that owns these stores, and its lease durations. */
export interface MemoryWorker {
  readonly project: string;
  /** Unique among the database's workers. */
  readonly workerId: string;
  /** How long a shard is held without renewal. */
  readonly leaseMs: number;
  readonly effectLeaseMs: number;
}
