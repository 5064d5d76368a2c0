import { indexChart } from "./chart-index.ts";
import type { ChartDifferences } from "./difference.ts";
import type { InstanceFacts } from "./instance-facts.ts";
import { readSteps } from "./step-paths.ts";

type InstancePath = Pick<InstanceFacts, "graph" | "history" | "earlier" | "activeStates">;

/**
 * The states and transitions that `own` visited and `other` did not. They are matched by path and id, which also works
 * across chart versions.
 */
export function onlyHere(own: InstancePath, other: InstancePath): ChartDifferences {
  const [here, there] = [visitedBy(own), visitedBy(other)];
  const only = (mine: ReadonlySet<string>, theirs: ReadonlySet<string>) =>
    Object.fromEntries(
      [...mine].filter((key) => !theirs.has(key)).map((key) => [key, "only" as const]),
    );
  return {
    states: only(here.states, there.states),
    transitions: only(here.transitions, there.transitions),
  };
}

function visitedBy({ graph, history, earlier, activeStates }: InstancePath) {
  const index = indexChart(graph);
  const { visits, taken } = readSteps(index, history, earlier);
  const active = activeStates.flatMap((path) => index.withAncestors(path));
  return { states: new Set([...visits.keys(), ...active]), transitions: taken };
}
