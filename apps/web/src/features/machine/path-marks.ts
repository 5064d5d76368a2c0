import type { Finding } from "@sagascope/core/internal";
import type { ChartGraph } from "@sagascope/core/internal/charts";

/**
 * Identifies a finding in the URL. Includes the severity, because one id can have both a silent path and one that ends
 * in a dead letter.
 */
export function findingKey({ id, severity }: Finding): string {
  return `${severity}:${id}`;
}

/** A finding's path as marks on the chart. */
export function pathMarksOf(graph: ChartGraph, { path, severity }: Finding) {
  const taken = new Map(
    path.flatMap((step) => {
      const isFailure =
        step.kind === "call" ? step.result !== "success" : step.interrupted.length > 0;
      return step.transitions.map(
        (id, at) => [id, isFailure && at === 0 ? "failed" : "visited"] as const,
      );
    }),
  );
  const passed = [
    ...path.flatMap(({ states }) => states),
    ...graph.transitions.filter(({ id }) => taken.has(id)).flatMap(({ from, to }) => [from, ...to]),
  ];
  const last = path.at(-1)?.states ?? [];
  const states = graph.states.map(({ path: state }) => {
    const isPassed = passed.some((one) => one === state || one.startsWith(`${state}.`));
    const endMark = severity === "dead_letter" ? "dead" : "failed";
    const mark = last.includes(state) ? endMark : isPassed ? "visited" : "rest";
    return [state, { mark }] as const;
  });
  const transitions = graph.transitions.map(({ id }) => [id, taken.get(id) ?? "untaken"] as const);
  return {
    states: Object.fromEntries(states),
    transitions: Object.fromEntries(transitions),
    tokens: [],
  };
}
