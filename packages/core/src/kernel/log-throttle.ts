const REPEAT_AFTER_MS = 60_000;
/** A key may quote an error, so their number has no natural bound. */
export const THROTTLED_KEYS_MAX = 1_000;

/**
 * Lets each key through at once and then at most once per minute.
 *
 * @returns a function that gives undefined for a line to leave out, and otherwise the number left out since the last one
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
