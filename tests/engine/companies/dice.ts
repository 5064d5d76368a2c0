import { createHash } from "node:crypto";

/** Random choices that depend only on a label. */
export interface Dice {
  chance(probability: number): boolean;
  /** An integer from `min` to `max`. */
  between(min: number, max: number): number;
  pick<Item>(items: readonly Item[]): Item;
}

export function digestOf(label: string): Buffer {
  return createHash("sha256").update(label).digest();
}

export function createDice(label: string): Dice {
  let throws = 0;
  const next = (): number => digestOf(`${label} ${throws++}`).readUInt32BE() / 2 ** 32;
  const between = (min: number, max: number): number => min + Math.floor(next() * (max - min + 1));
  return {
    chance: (probability) => next() < probability,
    between,
    pick(items) {
      const item = items[between(0, items.length - 1)];
      if (item === undefined) throw new Error(`nothing to pick for ${label}`);
      return item;
    },
  };
}
