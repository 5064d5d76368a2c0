/**
 * A `flatMap` for code that runs on every step. V8's built-in is several times slower, even when all lists are empty.
 */
export function gather<Item, Part>(
  items: readonly Item[],
  partsOf: (item: Item) => readonly Part[],
): Part[] {
  const all: Part[] = [];
  for (const item of items) {
    const parts = partsOf(item);
    for (let at = 0; at < parts.length; at += 1) all.push(parts[at] as Part);
  }
  return all;
}
