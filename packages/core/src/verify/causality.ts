import type { Chart } from "../charts/chart.ts";
import { type ChartGraph, chartGraph, type GraphTransition } from "../charts/graph.ts";
import { parseChart } from "../charts/parse-chart.ts";
import { publicationsOf } from "../charts/publications.ts";
import { reachabilityOf } from "../charts/reachability.ts";
import { machineIdOf, type Project } from "../projects/define-project.ts";
import type { MachineDefinition, Route } from "../projects/project.ts";
import { eventOf, publishersOf, routesOf, sourceOf } from "./event-sources.ts";

/**
 * The event types that an instance has sent to and received from other machines, as sorted strings ("marks"): `sent
 * <type>` and `got <type>`.
 */
export type Exchanged = readonly string[];

/**
 * Determines when the project's other machines can send an event to an instance. A reply cannot come before its
 * request, and a machine that has published "captured" cannot go back and publish "declined". The analysis reads only
 * the other machines' charts, and assumes that every guard can pass or fail.
 */
export interface Causality {
  canArrive(event: string, exchanged: Exchanged): boolean;
  /**
   * Add one step's received and published events to `exchanged`.
   *
   * @param event - the event that the instance received in the step, if any
   */
  after(exchanged: Exchanged, event: string | undefined, published: readonly string[]): Exchanged;
}

interface Peer {
  readonly definition: MachineDefinition;
  readonly chart: Chart;
  readonly graph: ChartGraph;
  /**
   * The event types that the machine publishes, each with its state and triggering event; a null event means on entry.
   */
  readonly publications: readonly { type: string; state: string; event: string | null }[];
}

export function causalityOf(project: Project, self: MachineDefinition): Causality {
  const id = machineIdOf(self);
  const peers = project.machines.filter((one) => machineIdOf(one) !== id).map(peerOf);
  const routedTypes = new Set(project.routes.map(({ type }) => type));
  const isFromMachines = memo((key) => {
    const [machine, event = ""] = JSON.parse(key) as string[];
    const definition = project.machines.find((one) => machineIdOf(one) === machine);
    return definition !== undefined && sourceOf(project, definition, event) === "machines";
  });
  const machineRoutes = (machine: string, event: string): readonly Route[] | undefined =>
    isFromMachines(JSON.stringify([machine, event]))
      ? routesOf(project, machine, event)
      : undefined;
  const inbound = memo((event) => machineRoutes(id, event));
  const ownRoutes = project.routes.filter(({ machine }) => machine === id);
  const ownTypes = new Set(
    ownRoutes.filter((route) => inbound(eventOf(route))?.length === 1).map(({ type }) => type),
  );

  /** The types that the other machines can publish next. */
  const publishable = memo((key): ReadonlySet<string> => {
    const marks = new Set(JSON.parse(key) as Exchanged);
    const types = new Set<string>();
    // A type is settled if it is not routed to this instance, or has already arrived. Lanes are ordered, so events
    // caused by an unsettled type cannot arrive before it.
    const isSettled = (type: string) => !ownTypes.has(type) || marks.has(`got ${type}`);
    const isAvailable = (type: string) =>
      marks.has(`sent ${type}`) || (types.has(type) && isSettled(type));
    for (let size = -1; size !== types.size; ) {
      size = types.size;
      for (const peer of peers) {
        const canTake = (event: string) =>
          machineRoutes(peer.chart.id, event)?.some(({ type }) => isAvailable(type)) ?? true;
        for (const type of publishedBy(peer, canTake, isSettled)) types.add(type);
      }
    }
    return types;
  });

  /** Whether a type's only publisher has already published another type that rules it out. */
  const isExcluded = memo((key): boolean => {
    const [route, earlier] = JSON.parse(key) as [Route, string];
    const [publisher, ...others] = publishersOf(project, route);
    const peer = peers.find(({ definition }) => definition === publisher);
    const isShared = peers.some(
      (one) => one !== peer && one.publications.some(({ type }) => type === earlier),
    );
    return (
      peer !== undefined &&
      others.length === 0 &&
      !isShared &&
      !canFollow(peer, earlier, route.type)
    );
  });

  return {
    canArrive(event, exchanged) {
      const routes = inbound(event);
      if (routes === undefined) return true;
      const received = exchanged
        .filter((mark) => mark.startsWith("got "))
        .map((mark) => mark.slice(4));
      const isPossible = (route: Route) =>
        exchanged.includes(`sent ${route.type}`) ||
        (publishable(JSON.stringify(exchanged)).has(route.type) &&
          !received.some((earlier) => isExcluded(JSON.stringify([route, earlier]))));
      return routes.some(isPossible);
    },
    after(exchanged, event, published) {
      const routes = event === undefined ? [] : (inbound(event) ?? []);
      const added = [
        ...routes.filter(({ type }) => ownTypes.has(type)).map(({ type }) => `got ${type}`),
        ...published.filter((type) => routedTypes.has(type)).map((type) => `sent ${type}`),
      ];
      return added.length === 0 ? exchanged : [...new Set([...exchanged, ...added])].sort();
    },
  };
}

function peerOf(definition: MachineDefinition): Peer {
  const chart = parseChart(definition.chart);
  const publications = publicationsOf(chart).map(({ type, from, event }) => ({
    type,
    event,
    state: from.slice(chart.id.length + 1),
  }));
  return { definition, chart, graph: chartGraph(chart), publications };
}

/**
 * The types that a machine can publish using only the events that `canTake` allows. The walk stops at a transition that
 * publishes a type for which `isSettled` is false.
 */
function publishedBy(
  { graph, publications }: Peer,
  canTake: (event: string) => boolean,
  isSettled: (type: string) => boolean,
): readonly string[] {
  const reached = new Set(enteredWith(graph, ""));
  const isPossible = ({ kind, event }: GraphTransition) => kind !== "event" || canTake(event);
  for (const state of reached) {
    for (const transition of graph.transitions.filter(({ from }) => from === state)) {
      const { publishes, to } = transition;
      if (!isPossible(transition) || (publishes && !isSettled(publishes.type))) continue;
      for (const entered of to.flatMap((path) => enteredWith(graph, path))) reached.add(entered);
    }
  }
  return publications
    .filter(({ state, event }) => reached.has(state) && (event === null || canTake(event)))
    .map(({ type }) => type);
}

/** The states that may be active after a transition to `target`. */
function enteredWith({ states }: ChartGraph, target: string): readonly string[] {
  const byPath = (path: string | undefined) => states.find((state) => state.path === path);
  const childrenOf = (path: string | undefined) => states.filter(({ parent }) => parent === path);
  const below = (path: string): string[] => {
    const { kind, initial, parent } = byPath(path) ?? {};
    if (kind === "history")
      return childrenOf(parent).flatMap((one) => (one.kind === "history" ? [] : below(one.path)));
    const regions = kind === "parallel" ? childrenOf(path).map((one) => one.path) : [];
    return [path, ...(initial === undefined ? regions : [initial]).flatMap(below)];
  };
  const entered = below(target);
  for (let at = byPath(byPath(target)?.parent); at !== undefined; at = byPath(at.parent)) {
    const isOnPath = (path: string) => target === path || target.startsWith(`${path}.`);
    const regions = at.kind === "parallel" ? childrenOf(at.path) : [];
    entered.push(at.path, ...regions.flatMap(({ path }) => (isOnPath(path) ? [] : below(path))));
  }
  return entered;
}

/** Whether a machine may publish `later` after `earlier`. True unless its chart shows that it cannot. */
function canFollow({ chart, graph, publications }: Peer, earlier: string, later: string): boolean {
  const transitions = graph.transitions.filter(({ publishes }) => publishes?.type === earlier);
  const declared = publications.filter(({ type }) => type === earlier);
  if (transitions.length === 0 || transitions.length < declared.length) return true;
  return transitions.some(({ from, to }) => {
    const active = (to.length === 0 ? [from] : to).flatMap((path) => enteredWith(graph, path));
    const possible = [...active, ...reachabilityOf(chart, active).reachable];
    return publications.some(({ type, state }) => type === later && possible.includes(state));
  });
}

function memo<Value>(compute: (key: string) => Value): (key: string) => Value {
  const known = new Map<string, Value>();
  return (key) => {
    if (!known.has(key)) known.set(key, compute(key));
    return known.get(key) as Value;
  };
}
