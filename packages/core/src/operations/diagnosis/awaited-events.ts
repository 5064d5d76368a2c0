import type { Chart } from "../../charts/chart.ts";
import { type ChartGraph, chartGraph } from "../../charts/graph.ts";
import { matchesEvent } from "../../charts/matches-event.ts";
import {
  declaringPathOf,
  mayPublish,
  type PublicationSpec,
  publicationsOf,
} from "../../charts/publications.ts";
import { type NextTransition, reachabilityOf } from "../../charts/reachability.ts";
import type { InstanceFacts, RouteFacts } from "./subject-facts.ts";

const graphs = new WeakMap<Chart, ChartGraph>();
const publications = new WeakMap<Chart, readonly PublicationSpec[]>();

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

/** The places at which a chart publishes an event type. */
function publicationsOfType(chart: Chart, type: string): readonly PublicationSpec[] {
  const all = publications.get(chart) ?? publicationsOf(chart);
  publications.set(chart, all);
  return all.filter((one) => one.type === type);
}

/** Whether any transition or state of the chart publishes the event type. */
export function declaresType(chart: Chart, type: string): boolean {
  return publicationsOfType(chart, type).length > 0;
}

/** Whether an instance in these states may still publish the event type. Guards are assumed to pass. */
export function canPublish(chart: Chart, states: readonly string[], type: string): boolean {
  const { unreachable, reachable, possibleNext } = reachabilityOf(chart, states);
  if (possibleNext.length === 0 && reachable.length === 0) return false;
  return publicationsOfType(chart, type).some((publication) => {
    const path = declaringPathOf(chart, publication);
    return publication.source === "state" ? reachable.includes(path) : !unreachable.includes(path);
  });
}

/**
 * The events that move an instance out of these states. Events of the innermost state come first.
 *
 * @param wanted - an event type; keep only events that publish it, or after which it can still be published
 */
export function awaitedEvents(chart: Chart, states: readonly string[], wanted?: string): string[] {
  const events = reachabilityOf(chart, states)
    .possibleNext.filter(({ kind }) => kind === "event")
    .filter((next) => wanted === undefined || leadsTo(chart, states, next, wanted));
  return [...new Set(events.map(({ event }) => event))];
}

/**
 * {@link awaitedEvents}, in this order: those that lead on, those that end the instance at once, those that make it start over
 * or stay, and those that end it from other states too, as a cancellation does. One that makes it stay leads on if it may publish `wanted`.
 */
export function progressFirst(chart: Chart, states: readonly string[], wanted?: string): string[] {
  const rankOf = rankerOf(chart, states, wanted);
  return awaitedEvents(chart, states, wanted).sort((one, other) => rankOf(one) - rankOf(other));
}

/** The first group of {@link progressFirst}: the events that an instance needs, without its exceptions. */
export function neededEvents(chart: Chart, states: readonly string[], wanted?: string): string[] {
  const rankOf = rankerOf(chart, states, wanted);
  const events = progressFirst(chart, states, wanted);
  return events.filter((event) => rankOf(event) === rankOf(events[0] ?? event));
}

/** Whether the chart does not say where it publishes a type, as for one that an XState machine lists in `emits`. */
export function isComputed(chart: Chart, type: string): boolean {
  return publicationsOfType(chart, type).some(
    (one) =>
      one.source === "transition" && one.event === null && declaringPathOf(chart, one) === "",
  );
}

/** An action that is not built in may emit anything. */
function mayEmit(action: string): boolean {
  return !/^(assign|log|cancel|stopChild|emit\(.*\))$/.test(action);
}

function rankerOf(
  chart: Chart,
  states: readonly string[],
  wanted?: string,
): (event: string) => number {
  const graph = graphOf(chart);
  const isEnd = (path: string): boolean =>
    graph.states.some((one) => one.path === path && one.kind === "final" && one.parent === "");
  const initial = initialStatesOf(chart);
  const hasBegun = states.some((state) => !initial.includes(state));
  const isBack = (path: string): boolean => [...initial, ...states].includes(path);
  return (event) => {
    const all = graph.transitions.filter((one) => one.event === event);
    const endsAtOnce = all.every(({ to }) => to.some(isEnd));
    const isGeneral = all.some(({ from }) => !states.includes(from));
    if (endsAtOnce) return isGeneral ? 3 : 1;
    const own = all.filter(({ from }) => states.includes(from));
    if (wanted !== undefined && own.length > 0 && own.every(({ to }) => to.length === 0))
      return own.some(({ publishes, actions }) =>
        isComputed(chart, wanted)
          ? actions.some(mayEmit)
          : publishes?.type === wanted || actions.includes(`emit(${wanted})`),
      )
        ? 0
        : 2;
    return hasBegun && own.length > 0 && own.every(({ to }) => to.every(isBack)) ? 2 : 0;
  };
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
  { from, event, to }: NextTransition,
  type: string,
): boolean {
  const leaves = to.flatMap((path) => initialStatesOf(chart, path));
  const taken = { from, event, entered: [...to, ...leaves] };
  return (
    publicationsOfType(chart, type).some((one) => mayPublish(chart, one, taken)) ||
    canPublish(chart, to.length === 0 ? states : leaves, type)
  );
}
