/** Exponential backoff with an upper limit. */
export interface ExponentialDelay {
  readonly baseMs: number;
  readonly factor: number;
  readonly maxMs: number;
}

/**
 * The backoff in milliseconds after a number of consecutive failures. If the power overflows, the result is `maxMs`.
 *
 * @param failures - at least 1; smaller values count as 1
 */
export function exponentialDelayMs(delay: ExponentialDelay, failures: number): number {
  const { baseMs, factor, maxMs } = delay;
  if (baseMs === 0) return 0;
  return Math.min(maxMs, baseMs * factor ** (Math.max(1, failures) - 1));
}
