import { consumedEventsOf } from "../charts/consumed-events.ts";
import { parseChart } from "../charts/parse-chart.ts";
import { publicationsOf } from "../charts/publications.ts";
import { CANCEL_EVENT, defaultEventName, START_EVENT } from "../envelope/event-names.ts";
import { type MachineRuntime, takesEvent } from "../planner/machines/machine-runtime.ts";
import { machineIdOf, outboundTopicOf, type Project } from "../projects/define-project.ts";
import { intakeTopic } from "../projects/intake.ts";
import type { MachineDefinition, Route } from "../projects/project.ts";
import { replyTypesOf, requestsOf } from "../sagas/chart-requests.ts";
import { hasSagaLogic } from "../sagas/saga-model.ts";
import type { Alphabet } from "./list-moves.ts";

/**
 * Where an event comes from. `outside`: the project declares an external producer, so it can arrive at any time.
 * `machines`: only machines of the project publish it. `default`: it has only the route that every event gets when the
 * project lists none.
 */
export type EventSource = "outside" | "machines" | "default" | "none";

/** The chart event that a route sends. */
export function eventOf({ event, type }: Route): string {
  return event ?? defaultEventName(type);
}

/** The routes that send an event to a machine. */
export function routesOf({ routes }: Project, machine: string, event: string): readonly Route[] {
  return routes.filter((route) => route.machine === machine && eventOf(route) === event);
}

const published = new WeakMap<MachineDefinition, ReadonlySet<string>>();

/** The machines that publish the type that a route consumes. */
export function publishersOf({ machines }: Project, route: Route): readonly MachineDefinition[] {
  return machines.filter((machine) => {
    const types =
      published.get(machine) ??
      new Set(publicationsOf(parseChart(machine.chart)).map(({ type }) => type));
    published.set(machine, types);
    return outboundTopicOf(machine) === route.topic && types.has(route.type);
  });
}

/** Where one of a machine's events comes from. */
export function sourceOf(project: Project, machine: MachineDefinition, event: string): EventSource {
  const isDeclared =
    declaredEventsOf(machine).includes(event) || event === machine.logic.startEvent;
  if (isDeclared) return "outside";
  const routed = routedSourceOf(project, machine, event);
  // A client sends the events that a saga waits for, unless a route says otherwise.
  const isUnrouted =
    routed === "default" || routesOf(project, machineIdOf(machine), event).length === 0;
  return isUnrouted && isAwaitedBySaga(machine, event) ? "outside" : routed;
}

function isAwaitedBySaga({ chart, logic }: MachineDefinition, event: string): boolean {
  if (!hasSagaLogic(logic)) return false;
  const parsed = parseChart(chart);
  return (
    !replyTypesOf(requestsOf(parsed)).includes(event) && consumedEventsOf(parsed).includes(event)
  );
}

function declaredEventsOf({ verify }: MachineDefinition): readonly string[] {
  return [...(verify?.externalEvents ?? []), ...(verify?.oneTimeEvents ?? [])];
}

/** {@link sourceOf} by the project's routes alone. */
export function routedSourceOf(
  project: Project,
  machine: MachineDefinition,
  event: string,
): EventSource {
  const routes = routesOf(project, machineIdOf(machine), event);
  // A reply to a request step comes from the external service that the request names.
  if (routes.length > 0 && replyTypesOf(requestsOf(parseChart(machine.chart))).includes(event))
    return "outside";
  const sources = routes.map((route) => routeSource(project, route));
  return (
    (["outside", "machines", "default"] as const).find((one) => sources.includes(one)) ?? "none"
  );
}

function routeSource(project: Project, route: Route): EventSource {
  const { name, machines, observers, intakes = [], schedules = [], topics } = project;
  const { topic, type, machine, event, starts } = route;
  const observing = observers.filter((observer) => observer.topic === topic);
  if (observing.some(({ types }) => types?.includes(type))) return "outside";
  if (schedules.some((one) => "topic" in one && one.topic === topic && one.type === type))
    return "outside";
  if (publishersOf(project, route).length > 0) {
    // With a custom instance key, the event may come from any number of instances.
    const hasKey = route.keyFrom ?? topics.find((one) => one.name === topic)?.keyFrom;
    return hasKey === undefined ? "machines" : "outside";
  }
  if (observing.some(({ types }) => types === undefined)) return "outside";
  if (intakes.some((intake) => intakeTopic(intake) === topic)) return "outside";
  if (topic === `${name}.commands` && type === `xsm.${machine}.${event}` && starts !== undefined)
    return "default";
  // Only outside producers write to a topic that no machine publishes to.
  const isInbound =
    observing.length === 0 && !machines.some((one) => outboundTopicOf(one) === topic);
  return isInbound ? "outside" : "none";
}

/**
 * The events that the search tries on a machine. Events without a source are tried too, so that the states after them
 * are checked.
 *
 * @param internal - events that the machine sends to itself; they are left out unless they also have a source
 */
export function alphabetOf(
  project: Project,
  runtime: MachineRuntime,
  internal: ReadonlySet<string>,
): Alphabet {
  const { machineId, definition, compiled } = runtime;
  const routes = project.routes.filter(({ machine }) => machine === machineId);
  const named = [
    ...consumedEventsOf(compiled.chart),
    ...routes.map(eventOf),
    ...declaredEventsOf(definition),
  ];
  const hasSource = (event: string) =>
    ["outside", "machines"].includes(sourceOf(project, definition, event));
  const events = [...new Set(named)].filter(
    (event) =>
      ![START_EVENT, CANCEL_EVENT].includes(event) &&
      takesEvent(runtime, event) &&
      (!internal.has(event) || hasSource(event)),
  );
  const starting = routes.filter(({ starts }) => starts !== false).map(eventOf);
  return { events, starting: events.filter((event) => starting.includes(event)) };
}
