/** The result of one cycle of a feed's partition. */
export interface FeedCycleResult {
  /**
   * `lease_unavailable`: another worker leads, and nothing was read. `lease_lost`: another worker took over during the
   * cycle, and redelivers the events after the cursor.
   */
  readonly outcome: "completed" | "lease_unavailable" | "lease_lost";
  /** Events that the sink accepted. */
  readonly delivered: number;
  /** Delivered events that the sink reported as duplicates. */
  readonly duplicates: number;
  /** Batches that the sink accepted. */
  readonly batches: number;
  /** Events that were skipped, each with a dead letter. */
  readonly skipped: number;
  /** The last delivered position; undefined, never 0, before the first delivery. */
  readonly cursor: bigint | undefined;
  /**
   * Whether some published events could not be numbered yet because an older transaction is open. They will follow
   * soon.
   */
  readonly isHeldBack: boolean;
}

/** The counters of a running cycle. */
export interface Tally {
  taken(events: number, duplicates: number): void;
  batchTaken(): void;
  skipped(): void;
  moveTo(position: bigint | undefined): void;
  cursor(): bigint | undefined;
  heldBack(isHeldBack: boolean): void;
  result(outcome: FeedCycleResult["outcome"]): FeedCycleResult;
}

export function createTally(): Tally {
  let [delivered, duplicates, batches, skipped] = [0, 0, 0, 0];
  let cursor: bigint | undefined;
  let isHeldBack = false;
  return {
    taken(events, known) {
      delivered += events;
      duplicates += known;
    },
    batchTaken() {
      batches += 1;
    },
    skipped() {
      skipped += 1;
    },
    moveTo(position) {
      cursor = position;
    },
    cursor: () => cursor,
    heldBack(heldBack) {
      isHeldBack = heldBack;
    },
    result: (outcome) => ({
      outcome,
      delivered,
      duplicates,
      batches,
      skipped,
      cursor,
      isHeldBack,
    }),
  };
}
