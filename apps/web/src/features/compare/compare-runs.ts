import type { SagaRun, StepRun } from "@/server/reads/sagas/saga-run.ts";

/** One declared step in both sagas. A side is undefined if its version lacks the step. */
export interface StepPair {
  readonly name: string;
  readonly sides: readonly [StepRun | undefined, StepRun | undefined];
  readonly differs: boolean;
}

interface RunComparison {
  readonly pairs: readonly StepPair[];
  /** The step at which the sagas went different ways; undefined if they did not. */
  readonly divergence: string | undefined;
}

/** Compare what became of each declared step. Times, attempts and the order in which parallel steps finish do not count. */
export function compareRuns(
  one: Pick<SagaRun, "steps">,
  other: Pick<SagaRun, "steps">,
): RunComparison {
  const names = new Set([...one.steps, ...other.steps].map(({ name }) => name));
  const pairs = [...names].map((name): StepPair => {
    const find = ({ steps }: typeof one) => steps.find((step) => step.name === name);
    const sides = [find(one), find(other)] as const;
    return { name, sides, differs: differIn(sides, forwardOf) || differIn(sides, remainderOf) };
  });
  // A step that was undone because a later one failed is a consequence. Compensations run last to first.
  const divergence =
    pairs.find(({ sides }) => differIn(sides, forwardOf)) ??
    pairs.findLast(({ differs }) => differs);
  return { pairs, divergence: divergence?.name };
}

function differIn(sides: StepPair["sides"], outcomeOf: (step: StepRun) => unknown): boolean {
  const [one, other] = sides.map((step) => step && JSON.stringify(outcomeOf(step)));
  return one !== other;
}

function forwardOf({ status, endedBy, hasTimedOut, tolerated }: StepRun): unknown {
  return [status, endedBy, hasTimedOut, tolerated !== undefined];
}

function remainderOf({ compensation, effects }: StepRun): unknown {
  return [compensation?.status, effects.map(({ effect }) => effect)];
}
