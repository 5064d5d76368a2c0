import type { Chart } from "../charts/chart.ts";
import { chartGraph } from "../charts/graph.ts";
import { publicationsOf } from "../charts/publications.ts";
import { defaultEventName, START_EVENT } from "../envelope/event-names.ts";
import { directTopicOf } from "../projects/names.ts";
import { acceptsEvent } from "../sagas/accepts-event.ts";
import { childSagasOf } from "../sagas/chart-children.ts";
import { replyTypesOf, requestsOf } from "../sagas/chart-requests.ts";
import { findCycles } from "./find-cycles.ts";
import { type PublishingGraph, type Response, responseTo } from "./responses.ts";

/** A machine's chart and outbound topic. */
export interface ChoreographyMachine {
  readonly chart: Chart;
  /** The charts of earlier versions, whose instances still handle their events. */
  readonly previous?: readonly Chart[];
  /** The topic that the machine publishes to. */
  readonly topic: string;
}

/** Delivers envelopes of one type on one topic to a machine. */
export interface ChoreographyRoute {
  readonly topic: string;
  readonly type: string;
  /** Machine id. */
  readonly machine: string;
  /** The event's name in the chart; by default derived from the envelope's type. */
  readonly event?: string;
}

/** An external service that publishes on a topic. */
export interface ChoreographyObserver {
  readonly name: string;
  readonly topic: string;
  /** The event types that the service publishes; by default any type. */
  readonly types?: readonly string[];
}

/** An event type that flows from a producer to a consumer. */
export interface ChoreographyLink {
  /** The producer: a machine or an observed service. */
  readonly from: string;
  readonly to: string;
  readonly topic: string;
  readonly type: string;
  /** The event's name in the receiving chart. */
  readonly event: string;
  /**
   * Set for a saga's request step: a `command` goes to the service that the step names, and a `reply` comes from it.
   */
  readonly request?: "command" | "reply";
}

/** A chain of links that triggers itself. */
export interface ChoreographyCycle {
  /** In order: each link is triggered by the previous one, and the first by the last. */
  readonly links: readonly ChoreographyLink[];
  /**
   * Whether the cycle can repeat forever according to the charts, because every machine on it can handle its event
   * again. Guards may still end it. If false, each instance repeats the cycle a limited number of times.
   */
  readonly isEndless: boolean;
}

/** The flow of events between producers and consumers, as charts and routes declare it. */
export interface Choreography {
  readonly links: readonly ChoreographyLink[];
  readonly cycles: readonly ChoreographyCycle[];
  /** Published types that no route consumes: either meant for external consumers, or overlooked. */
  readonly unheard: readonly {
    readonly machine: string;
    readonly topic: string;
    readonly type: string;
  }[];
  /** Routes whose type no machine or observed service publishes, so it must come from an external producer. */
  readonly unsaid: readonly ChoreographyRoute[];
  /** Routes to a machine that cannot handle the event, so every such envelope would be dead-lettered. */
  readonly unhandled: readonly ChoreographyRoute[];
}

/** A route, with its machine's possible response to the routed event. */
interface Hop {
  readonly route: ChoreographyRoute;
  readonly event: string;
  readonly topic: string;
  readonly response: Response;
}

/**
 * Derive the choreography from charts, routes and observers. Pure and browser-safe. Routes to machines that are not
 * listed are ignored.
 */
export function choreographyOf(project: {
  readonly machines: readonly ChoreographyMachine[];
  readonly routes: readonly ChoreographyRoute[];
  readonly observers?: readonly ChoreographyObserver[];
}): Choreography {
  const machines = new Map(project.machines.map((machine) => [machine.chart.id, machine]));
  const graphs = new Map(
    project.machines.map(({ chart }) => [
      chart.id,
      { ...chartGraph(chart), publications: publicationsOf(chart) },
    ]),
  );
  const routes = project.routes.filter(({ machine }) => machines.has(machine));
  const published = project.machines.flatMap(({ chart, topic }) =>
    [...new Set(publicationsOf(chart).map(({ type }) => type))].map((type) => ({
      machine: chart.id,
      topic,
      type,
    })),
  );
  const isPublished = (route: ChoreographyRoute) =>
    published.some((what) => matchesRoute(route, what));
  const requested = project.machines.flatMap((machine) => requestLinks(machine, routes));
  const others = routes.filter(
    (route) =>
      !requested.some(
        (link) =>
          link.request === "reply" && link.to === route.machine && matchesRoute(route, link),
      ),
  );
  const observed = (project.observers ?? []).flatMap((observer) =>
    others
      .filter((route) => mayPublish(observer, route, isPublished(route)))
      .map((route) => ({ observer, route })),
  );
  return {
    links: [
      ...published.flatMap((what) =>
        routes
          .filter((route) => matchesRoute(route, what))
          .map((route) => linkOf(what.machine, route)),
      ),
      ...observed.map(({ observer, route }) => linkOf(observer.name, route)),
      ...requested,
      ...project.machines.flatMap(childLinks).filter(({ to }) => machines.has(to)),
    ],
    cycles: cyclesOf(routes.map((route) => hopOf(route, machines, graphs))),
    unheard: published.filter((what) => !routes.some((route) => matchesRoute(route, what))),
    unsaid: others.filter(
      (route) =>
        !isPublished(route) && !observed.some((observation) => observation.route === route),
    ),
    unhandled: routes.filter((route) => {
      const { chart, previous = [] } = machines.get(route.machine) ?? {};
      const accepts = (one: Chart) => acceptsEvent(one, eventOf(route));
      return chart !== undefined && ![chart, ...previous].some(accepts);
    }),
  };
}

/** A parent starts each of its child sagas through the child's direct topic, without a route. */
function childLinks({ chart, previous = [] }: ChoreographyMachine): readonly ChoreographyLink[] {
  return [...new Set([chart, ...previous].flatMap(childSagasOf))].map((to) => ({
    from: chart.id,
    to,
    topic: directTopicOf(to),
    type: START_EVENT,
    event: START_EVENT,
  }));
}

/** The links for the commands of a saga's requests and for their routed replies, without duplicates. */
function requestLinks(
  { chart, topic }: ChoreographyMachine,
  routes: readonly ChoreographyRoute[],
): readonly ChoreographyLink[] {
  const links = requestsOf(chart).flatMap((request): ChoreographyLink[] => {
    const { service, command } = request;
    const replies = routes.filter(
      (route) => route.machine === chart.id && replyTypesOf([request]).includes(eventOf(route)),
    );
    return [
      { from: chart.id, to: service, topic, type: command, event: command, request: "command" },
      ...replies.map((route) => ({ ...linkOf(service, route), request: "reply" as const })),
    ];
  });
  return [...new Map(links.map((link) => [JSON.stringify(link), link])).values()];
}

function matchesRoute(
  route: ChoreographyRoute,
  what: { readonly topic: string; readonly type: string },
): boolean {
  return route.topic === what.topic && route.type === what.type;
}

/**
 * Whether an observed service may publish a route's event type. A service without declared types is assumed to publish
 * the types that no machine publishes.
 */
function mayPublish(
  { topic, types }: ChoreographyObserver,
  route: ChoreographyRoute,
  isPublished: boolean,
): boolean {
  return route.topic === topic && (types?.includes(route.type) ?? !isPublished);
}

function cyclesOf(hops: readonly Hop[]): readonly ChoreographyCycle[] {
  const nextOf = ({ topic, response }: Hop) =>
    hops.filter(({ route }) => route.topic === topic && response.publishes.includes(route.type));
  return findCycles(hops, nextOf).map((cycle) => ({
    links: cycle.map((hop, at) => {
      const next = cycle[(at + 1) % cycle.length] ?? hop;
      return linkOf(hop.route.machine, next.route);
    }),
    isEndless: cycle.every(({ response }) => response.repeats),
  }));
}

function hopOf(
  route: ChoreographyRoute,
  machines: ReadonlyMap<string, ChoreographyMachine>,
  graphs: ReadonlyMap<string, PublishingGraph>,
): Hop {
  const event = eventOf(route);
  return {
    route,
    event,
    topic: machines.get(route.machine)?.topic ?? "",
    response: responseTo(graphOf(graphs, route), event),
  };
}

function graphOf(
  graphs: ReadonlyMap<string, PublishingGraph>,
  route: ChoreographyRoute,
): PublishingGraph {
  return (
    graphs.get(route.machine) ?? {
      id: route.machine,
      states: [],
      transitions: [],
      publications: [],
    }
  );
}

function linkOf(from: string, route: ChoreographyRoute): ChoreographyLink {
  const { topic, type, machine: to } = route;
  return { from, to, topic, type, event: eventOf(route) };
}

function eventOf(route: ChoreographyRoute): string {
  return route.event ?? defaultEventName(route.type);
}
