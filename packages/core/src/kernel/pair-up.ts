/** The items of two lists that correspond, and those that have no counterpart. */
export interface Paired<Item> {
  readonly pairs: readonly (readonly [before: Item, after: Item])[];
  readonly removed: readonly Item[];
  readonly added: readonly Item[];
}

/** Pair the items of two lists. Each rule, in turn, is applied to the items that earlier rules left unpaired. */
export function pairUp<Item>(
  before: readonly Item[],
  after: readonly Item[],
  rules: readonly ((before: Item, after: Item) => boolean)[],
): Paired<Item> {
  const pairs: (readonly [Item, Item])[] = [];
  const added = [...after];
  let removed = before;
  for (const fits of rules) {
    removed = removed.filter((one) => {
      const at = added.findIndex((other) => fits(one, other));
      if (at >= 0) pairs.push([one, added.splice(at, 1)[0] as Item]);
      return at < 0;
    });
  }
  return { pairs, removed, added };
}
