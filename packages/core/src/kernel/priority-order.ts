/** One turn in this many goes to the oldest work, whatever its priority, so that no work starves. */
export const OLDEST_EVERY = 10;

/** How many of the next `count` turns go to the oldest work, after `turnsBefore` turns. */
export function countOldestTurns(turnsBefore: number, count: number): number {
  return Math.floor(((turnsBefore % OLDEST_EVERY) + count) / OLDEST_EVERY);
}

/** Sort work into the order in which it is served: the `oldestCount` oldest, and then the rest by rank, oldest first within each rank. */
export function inServingOrder<Work>(
  oldestFirst: readonly Work[],
  oldestCount: number,
  rankOf: (work: Work) => number,
): readonly Work[] {
  const rest = oldestFirst
    .slice(oldestCount)
    .sort((first, second) => rankOf(second) - rankOf(first));
  return [...oldestFirst.slice(0, oldestCount), ...rest];
}
