import type { Chart } from "../../../charts/chart.ts";
import { chartGraph } from "../../../charts/graph.ts";
import { namedStepsOf, sagaModelOf } from "../../../sagas/saga-model.ts";

/** A saga's steps, in the form in which SQL finds how far an instance got. */
export interface StepTraits {
  /** The named steps, in order. */
  readonly names: readonly string[];
  /** The named step that a state's path, or the `step` of a failure, belongs to. A finished step of a `parallel` group has no state here. */
  readonly stepOf: Readonly<Record<string, string>>;
  /** For each step, how many of `names` an instance at that step has reached. It reaches a `parallel` group's steps together. */
  readonly reachedAt: Readonly<Record<string, number>>;
}

/** Undefined unless the chart is a saga's. */
export function stepTraitsOf(chart: Chart): StepTraits | undefined {
  const saga = sagaModelOf(chart);
  if (saga === undefined) return undefined;
  const named = namedStepsOf(saga);
  const paths = chartGraph(chart).states.map(({ path }) => path);
  const owners = saga.steps.flatMap(({ name, state, retryState, group, betweenRoundsOf }) => {
    const failedState = group && state.replace(/[^.]*$/, "failed");
    const own = paths.filter(
      (path) => [state, retryState, failedState].includes(path) || path.startsWith(`${state}.`),
    );
    return [name, ...own].map((key) => [key, betweenRoundsOf ?? name]);
  });
  const reachedAt = named.map(({ name, group }) => [
    name,
    named.findLastIndex((other) => (other.group ?? other.name) === (group ?? name)) + 1,
  ]);
  return {
    names: named.map(({ name }) => name),
    stepOf: Object.fromEntries(owners),
    reachedAt: Object.fromEntries(reachedAt),
  };
}
