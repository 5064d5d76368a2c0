/** The failure that a retry strategy decides on. */
export interface MessageFailure {
  /** Failed attempts, including this one. */
  readonly attempts: number;
  /** The handler's error, so that a strategy can stop retrying permanent failures. */
  readonly error: unknown;
  /** Milliseconds since the first failed attempt, by the store's clock; 0 for the first. */
  readonly failingForMs: number;
}

/**
 * Decides when a failed message is retried. It returns a delay rather than a time, so that only the store's clock
 * matters.
 *
 * @returns milliseconds to wait; undefined to stop retrying
 */
export type RetryStrategy = (failure: MessageFailure) => number | undefined;

/** Limits common to all strategies; without any, a strategy retries forever. */
export interface RetryLimits {
  /** Total attempts, including the first. */
  readonly attemptsMax?: number;
  /** Maximum time from the first failure to the next attempt, in milliseconds. */
  readonly totalMsMax?: number;
}
