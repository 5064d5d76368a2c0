const DELAY_MIN_MS = 5_000;
const DELAY_MAX_MS = 60_000;
const SPACING_MS = 10;

/**
 * A function that returns how long a call waits because this worker lacks the code of its version. The calls are spaced
 * out, so that a large backlog of them does not keep the worker claiming and releasing.
 */
export function createHeldDelay(nowMs: () => number): () => number {
  let lastDueMs = 0;
  return () => {
    const now = nowMs();
    const delayMs = Math.min(DELAY_MAX_MS, Math.max(DELAY_MIN_MS, lastDueMs + SPACING_MS - now));
    lastDueMs = now + delayMs;
    return delayMs;
  };
}
