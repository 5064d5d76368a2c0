import { createHash } from "node:crypto";

/**
 * Memoize an async function for up to `max` texts, clearing the cache when it is full. Entries are keyed by hash, since
 * texts may be large. Failures are not cached.
 */
export function memoizeByTextHash<Result>(
  max: number,
  compute: (text: string) => Promise<Result>,
): (text: string) => Promise<Result> {
  const cache = new Map<string, Promise<Result>>();
  return (text) => {
    const key = createHash("sha256").update(text).digest("base64");
    const cached = cache.get(key);
    if (cached) return cached;
    const result = compute(text);
    if (cache.size >= max) cache.clear();
    cache.set(key, result);
    result.catch(() => cache.delete(key));
    return result;
  };
}
