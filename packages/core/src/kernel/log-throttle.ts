const REPEAT_AFTER_MS = 60_000;
/**
 * The maximum number of keys that a throttle tracks. Keys may contain error messages, so their number would otherwise
 * be unbounded.
 */
export const THROTTLED_KEYS_MAX = 1_000;

/**
 * Allows a log line the first time its key is seen, and then at most once per minute.
 *
 * @returns a function that returns undefined if the line should be suppressed, and otherwise the number suppressed
 *   since the last one
 */
export function createLogThrottle(nowMs: () => number): (key: string) => number | undefined {
  const logged = new Map<string, { readonly atMs: number; suppressed: number }>(); // oldest first
  return (key) => {
    const last = logged.get(key);
    if (last !== undefined && nowMs() - last.atMs < REPEAT_AFTER_MS) {
      last.suppressed += 1;
      return undefined;
    }
    logged.delete(key);
    logged.set(key, { atMs: nowMs(), suppressed: 0 });
    const [oldest = key] = logged.keys();
    if (logged.size > THROTTLED_KEYS_MAX) logged.delete(oldest);
    return last?.suppressed ?? 0;
  };
}
