/**
 * Limits on the length and number of cached names, so that arbitrary input cannot exhaust memory. Real names are short
 * and few.
 */
const NAME_LENGTH_MAX = 64;
const NAMES_MAX = 2_000;

/** Memoize a pure function of a name, with a bounded cache. */
export function memoizeByName<Answer>(test: (name: string) => Answer): (name: string) => Answer {
  const cache = new Map<string, Answer>();
  return (name) => {
    if (name.length > NAME_LENGTH_MAX) return test(name);
    const known = cache.get(name);
    if (known !== undefined) return known;
    if (cache.size >= NAMES_MAX) cache.clear();
    const answer = test(name);
    // Cache a copy of the name, because a substring would keep its whole parent string in memory.
    cache.set(structuredClone(name), answer);
    return answer;
  };
}
