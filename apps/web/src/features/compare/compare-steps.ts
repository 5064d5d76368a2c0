/** The parts of a step that are compared: its event and resulting states. */
export interface StepWay {
  readonly event: string;
  readonly states: readonly string[];
}

/** The index of the first step at which two histories differ, or undefined if they are identical. */
export function partingOf(one: readonly StepWay[], other: readonly StepWay[]): number | undefined {
  const length = Math.max(one.length, other.length);
  for (let at = 0; at < length; at += 1) {
    const [a, b] = [one[at], other[at]];
    if (a === undefined || b === undefined || !isSame(a, b)) return at;
  }
  return undefined;
}

function isSame(one: StepWay, other: StepWay): boolean {
  return one.event === other.event && one.states.join() === other.states.join();
}
