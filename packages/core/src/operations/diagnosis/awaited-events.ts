import type { Chart } from "../../charts/chart.ts";
import { type ChartGraph, chartGraph, transitionEventType } from "../../charts/graph.ts";
import { matchesEvent } from "../../charts/matches-event.ts";
import { PUBLISH_TAG } from "../../charts/publish-declaration.ts";
import { reachabilityOf } from "../../charts/reachability.ts";
import type { InstanceFacts, RouteFacts } from "./subject-facts.ts";

const graphs = new WeakMap<Chart, ChartGraph>();

/** A chart's graph, cached. */
export function graphOf(chart: Chart): ChartGraph {
  const graph = graphs.get(chart) ?? chartGraph(chart);
  graphs.set(chart, graph);
  return graph;
}

/** The states that a new instance starts in. */
export function initialStatesOf(chart: Chart, path = ""): string[] {
  const { states } = graphOf(chart);
  const state = states.find((each) => each.path === path);
  if (state?.initial !== undefined) return initialStatesOf(chart, state.initial);
  const regions = states.filter(({ parent, kind }) => parent === path && kind !== "history");
  return regions.length === 0 ? [path] : regions.flatMap((one) => initialStatesOf(chart, one.path));
}

/** Whether any transition or state of the chart publishes the event type. */
export function declaresType(chart: Chart, type: string): boolean {
  const { states, transitions } = graphOf(chart);
  return (
    transitions.some(({ publishes }) => publishes?.type === type) ||
    states.some(({ path }) => publishesOnEntry(chart, path, type))
  );
}

/** Whether an instance in these states may still publish the event type. Guards are assumed to pass. */
export function canPublish(chart: Chart, states: readonly string[], type: string): boolean {
  const { unreachable, reachable, possibleNext } = reachabilityOf(chart, states);
  if (possibleNext.length === 0 && reachable.length === 0) return false;
  return (
    graphOf(chart).transitions.some(
      ({ from, publishes }) => publishes?.type === type && !unreachable.includes(from),
    ) || reachable.some((path) => publishesOnEntry(chart, path, type))
  );
}

/**
 * The events that move an instance out of these states. Events of the innermost state come first.
 *
 * @param wanted - an event type; keep only events that publish it, or after which it can still be published
 */
export function awaitedEvents(chart: Chart, states: readonly string[], wanted?: string): string[] {
  const events = reachabilityOf(chart, states)
    .possibleNext.filter(({ kind }) => kind === "event")
    .filter(({ id, to }) => wanted === undefined || leadsTo(chart, states, { id, to }, wanted));
  return [...new Set(events.map(({ event }) => event))];
}

/** The routes that deliver the events which move an instance out of its states. */
export function awaitedRoutes(
  routes: readonly RouteFacts[],
  { machineId, chart, states }: Pick<InstanceFacts, "machineId" | "chart" | "states">,
): RouteFacts[] {
  const events = awaitedEvents(chart, states);
  return routes.filter(
    (route) =>
      route.machineId === machineId && events.some((event) => matchesEvent(route.event, event)),
  );
}

function leadsTo(
  chart: Chart,
  states: readonly string[],
  { id, to }: { readonly id: string; readonly to: readonly string[] },
  type: string,
): boolean {
  if (graphOf(chart).transitions.some((one) => one.id === id && one.publishes?.type === type)) {
    return true;
  }
  const entered = to.flatMap((path) => initialStatesOf(chart, path));
  if ([...to, ...entered].some((path) => publishesOnEntry(chart, path, type))) return true;
  return canPublish(chart, to.length === 0 ? states : entered, type);
}

function publishesOnEntry(chart: Chart, path: string, type: string): boolean {
  if (transitionEventType(chart.id, path) !== type) return false;
  return graphOf(chart).states.some((one) => one.path === path && one.tags.includes(PUBLISH_TAG));
}
