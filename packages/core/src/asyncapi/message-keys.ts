/** Matches characters that AsyncAPI does not allow in the key of a message, operation or channel. */
const NOT_ALLOWED = /[^A-Za-z0-9_.-]/g;

/** Replace characters that AsyncAPI does not allow in a key with `_`. */
export function sanitiseKey(name: string): string {
  return name.replace(NOT_ALLOWED, "_");
}

/**
 * A unique key for each name, in the same order. A name that is already valid is its own key. If a sanitised name is
 * taken, it gets a numeric suffix (`GO_NOW_2`), so that no message is lost.
 */
export function assignMessageKeys(names: readonly string[]): string[] {
  const taken = new Set(names.filter((name) => sanitiseKey(name) === name));
  return names.map((name) => {
    const key = sanitiseKey(name);
    if (key === name) return key;
    let free = key;
    for (let number = 2; taken.has(free); number += 1) free = `${key}_${number}`;
    taken.add(free);
    return free;
  });
}

/** The name, with a numeric suffix if it is taken. */
export function unusedName(name: string, taken: readonly string[], number = 1): string {
  const candidate = number === 1 ? name : `${name}-${number}`;
  return taken.includes(candidate) ? unusedName(name, taken, number + 1) : candidate;
}
