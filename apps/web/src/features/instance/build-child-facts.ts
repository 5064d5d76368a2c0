import { chartGraph, derivedFactsOf, reachabilityOf } from "@sagascope/core/internal/charts";
import { buildFacts, type ChartFacts } from "./build-facts.ts";
import type { Instance, Moment } from "./instance.ts";

export type ChildMachine = Instance["children"]["rows"][number];

/**
 * The chart facts of a child machine in its current state; undefined if the instance's chart has no such child. The
 * transitions that the child took are not drawn, because recorded transitions identify the machine but not which of its
 * actors took them.
 */
export function buildChildFacts(now: Moment, child: ChildMachine): ChartFacts | undefined {
  const { instance } = now;
  const chart = child.name === "" ? now.chart : derivedFactsOf(now.chart)?.children[child.name];
  if (chart === undefined) return undefined;
  const prefix = `${child.ref}/`;
  const calls = instance.calls
    .filter(({ ref }) => ref.startsWith(prefix))
    .map((call) => ({ ...call, ref: call.ref.slice(prefix.length) }));
  const timers = instance.timers
    .filter(({ label }) => label.startsWith(`${prefix}after.`))
    .map((timer) => ({ ...timer, label: timer.label.slice(prefix.length) }));
  const graph = chartGraph(chart);
  const stateOf = (label: string) =>
    graph.states.find(
      ({ path, afters }) =>
        afters.includes(label) &&
        child.states.some((leaf) => path === "" || `${leaf}.`.startsWith(`${path}.`)),
    )?.path ?? "";
  const own: Instance = {
    ...instance,
    calls,
    status: child.status === "active" ? instance.status : "done",
    timers: timers.map((timer) => ({ ...timer, state: stateOf(timer.label) })),
    letters: calls.some(({ status }) => status === "dead") ? instance.letters : [],
  };
  const { states } = child;
  const reachability = reachabilityOf(chart, states);
  return buildFacts(
    { ...now, instance: own, chart, graph, states, reachability, steps: [], earlier: undefined },
    instance.readAt,
  );
}
