import type { FeedFence } from "./feed-stores.ts";

/**
 * The number of retries that may crash a worker before an event counts as poison. After a crash, the batch is retried
 * whole, and then its first event is retried alone. If both retries crash, that event is not retried again.
 */
export const POISON_CRASHES_MAX = 2;

/** The state of the events after a cursor where a leader crashed. */
export interface Suspect {
  /** Batches started at this position that never finished. */
  readonly tries: number;
  /** Whether to deliver the first event alone. */
  readonly isAlone: boolean;
}

/** Tracks crashes of earlier leaders to isolate a poison event. */
export interface Suspicion {
  /** The suspicion of the events after the cursor, for the leader with this fence; undefined if no leader crashed. */
  of(fence: FeedFence | undefined): Suspect | undefined;
  /**
   * Record that the attempt finished without a crash.
   *
   * @param batch - the number of events in the suspected page
   */
  survived(batch: number): void;
  end(): void;
}

/** A poison event within a batch is found by delivering each of the batch's events alone. */
export function createSuspicion(): Suspicion {
  let token: string | undefined;
  let tries: number | undefined;
  let aloneLeft = 0;
  return {
    of(fence) {
      if (fence?.token !== token) {
        token = fence?.token;
        tries = fence?.suspectTries;
        aloneLeft = 0;
      }
      return tries === undefined ? undefined : { tries, isAlone: tries > 0 || aloneLeft > 0 };
    },
    survived(batch) {
      const wasAlone = tries !== 0 || aloneLeft > 0;
      if (wasAlone) aloneLeft = aloneLeft === 0 ? batch - 1 : aloneLeft - 1;
      tries = aloneLeft === 0 ? undefined : 0;
    },
    end() {
      tries = undefined;
      aloneLeft = 0;
    },
  };
}
