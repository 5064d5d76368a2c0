/** The parts of a step that are compared: its event and resulting states. */
export interface ComparableStep {
  readonly event: string;
  readonly states: readonly string[];
}

/** The index of the first step at which two histories differ, or undefined if they are identical. */
export function findDivergence(
  one: readonly ComparableStep[],
  other: readonly ComparableStep[],
): number | undefined {
  const length = Math.max(one.length, other.length);
  for (let at = 0; at < length; at += 1) {
    const [a, b] = [one[at], other[at]];
    if (a === undefined || b === undefined || !isSame(a, b)) return at;
  }
  return undefined;
}

function isSame(one: ComparableStep, other: ComparableStep): boolean {
  return one.event === other.event && one.states.join() === other.states.join();
}
