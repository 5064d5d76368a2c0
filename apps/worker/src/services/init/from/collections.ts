import { groupBy } from "@sagascope/core/internal/group-by";

export function distinct<Item>(items: readonly (Item | undefined)[]): Item[] {
  return [...new Set(items)].filter((item) => item !== undefined);
}

/** The distinct items, most frequent first. */
export function byFrequency<Item>(items: readonly (Item | undefined)[]): Item[] {
  const groups = [...groupBy(items, (item) => item)];
  return distinct(groups.sort(([, a], [, b]) => b.length - a.length).map(([item]) => item));
}

/** The item with the highest score; the first of several. */
export function best<Item>(
  items: readonly Item[],
  scoreOf: (item: Item) => number,
): Item | undefined {
  const scored = items.map((item) => ({ item, score: scoreOf(item) }));
  return scored.sort((a, b) => b.score - a.score)[0]?.item;
}
