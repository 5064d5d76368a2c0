/** How long redeliveries are expected after one was seen. */
const EXPECTED_MS = 60_000;

/**
 * Decides whether the inbox is read before a step is planned. Redeliveries are rare, so normally it is not: the
 * receipt's unique key fails the commit and the batch is replanned. That wastes a transaction, so after one such
 * failure the inbox is read first for a while.
 */
export interface RedeliveryWatch {
  /** Report a failed commit, which may have been caused by a redelivery. */
  seen(): void;
  areExpected(): boolean;
}

export function createRedeliveryWatch(nowMs: () => number): RedeliveryWatch {
  let untilMs = Number.NEGATIVE_INFINITY;
  return {
    seen() {
      untilMs = nowMs() + EXPECTED_MS;
    },
    areExpected: () => nowMs() < untilMs,
  };
}

/** Always read the inbox first. */
export const ALWAYS_EXPECTED: RedeliveryWatch = { seen: () => undefined, areExpected: () => true };
