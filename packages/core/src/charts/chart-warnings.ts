import type { Chart } from "./chart.ts";
import type { ChartProblem } from "./errors.ts";
import { reachabilityOf } from "./reachability.ts";
import { type IndexedState, indexStates } from "./state-index.ts";
import { transitionGroupsOf } from "./state-transitions.ts";

/**
 * Find constructs that are valid but probably unintended. They typically come from `JSON.stringify` of a machine, which
 * silently drops inline guards.
 */
export function chartWarningsOf(chart: Chart): readonly ChartProblem[] {
  const index = indexStates(chart);
  const { unreachable } = reachabilityOf(chart, initialLeaves(index.root));
  const isLost = ({ path, parent }: IndexedState) =>
    unreachable.includes(path) && !unreachable.includes(parent?.path ?? "");
  const code = chart.meta?.contextCode;
  return [
    ...(code === undefined
      ? []
      : [{ path: "context", problem: "is code, so logic.context must supply its value" }]),
    ...index.all.flatMap(shadowedTransitions),
    ...index.all
      .filter(isLost)
      .map(({ place }) => ({ path: place, problem: "can never be entered" })),
  ];
}

function shadowedTransitions(state: IndexedState): readonly ChartProblem[] {
  return transitionGroupsOf(state).flatMap(({ place, transitions }) =>
    transitions.flatMap(({ guard }, at) => {
      const same = JSON.stringify(guard);
      const first = transitions.findIndex(
        (other) => other.guard === undefined || JSON.stringify(other.guard) === same,
      );
      if (first === at) return [];
      const why = transitions[first]?.guard === undefined ? "has no guard" : "has the same guard";
      return [
        { path: `${place}[${at}]`, problem: `can never be taken, because [${first}] ${why}` },
      ];
    }),
  );
}

function initialLeaves({
  kind,
  state: { initial },
  children,
  path,
}: IndexedState): readonly string[] {
  if (kind === "parallel")
    return children.filter((child) => child.kind !== "history").flatMap(initialLeaves);
  const key = typeof initial === "string" ? initial : initial?.target;
  const first = children.find(({ keys }) => keys.at(-1) === key);
  if (first?.kind !== "history") return first === undefined ? [path] : initialLeaves(first);
  return children.flatMap(initialLeaves); // the history state's default target may be any of these children
}
