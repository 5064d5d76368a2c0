import { consumedEventsOf } from "../../charts/consumed-events.ts";
import { matchesEvent } from "../../charts/matches-event.ts";
import { parseChart } from "../../charts/parse-chart.ts";
import { reachableStatesOf } from "../../charts/reachable-states.ts";
import { CANCEL_EVENT, defaultEventName, START_EVENT } from "../../envelope/event-names.ts";
import { type MachineRuntime, takesEvent } from "../../planner/machines/machine-runtime.ts";
import { outboundTopicOf, type Project } from "../../projects/define-project.ts";
import { ANY_TYPE } from "../../projects/names.ts";
import type { MachineDefinition } from "../../projects/project.ts";
import { isDelivered } from "../../projects/request-delivery.ts";
import type { Subscription } from "../../projects/subscriptions.ts";
import { replyTypesOf, requestsOf } from "../../sagas/chart-requests.ts";

/** One stored version in the project that is about to be deployed. */
export interface DeliveryFacts {
  readonly project: Project;
  /** The machine's current definition in that project. */
  readonly current: MachineDefinition;
  readonly runtime: MachineRuntime;
  /** The active states of the version's running instances; undefined if they could be in any state. */
  readonly states: readonly string[] | undefined;
  /** The routes and relays that are registered now. */
  readonly deployed: readonly Subscription[];
}

/** Sentence fragments that follow "machine 'm' version 1". */
export interface DeliveryCheck {
  readonly risks: readonly string[];
  readonly warnings: readonly string[];
}

/**
 * Check that the project still delivers the events that a version's instances may wait for, and the commands that they
 * may send. A missing route alone is no fault, because a client can send events directly.
 */
export function checkDelivery(facts: DeliveryFacts): DeliveryCheck {
  const { graph, saga, definition } = facts.runtime;
  const { states = graph.states.map(({ path }) => path) } = facts;
  // A cancellation or an operator starts a compensation without a transition of the chart.
  const compensating = (saga?.compensations ?? []).flatMap(({ request }) => request?.waiting ?? []);
  const ahead = reachableStatesOf(graph, [...states, ...compensating]);
  const { lost, doubtful } = unroutedEventsOf(facts, ahead);
  const commands = undeliveredCommandsOf(facts, ahead);
  const about = (names: readonly string[], text: (quoted: string) => string) =>
    names.length === 0 ? [] : [text(names.map((name) => `'${name}'`).join(", "))];
  return {
    risks: [
      ...about(
        lost,
        (events) =>
          `has instances that may wait for ${events}, which no route would deliver: keep each event's routes unchanged until they have finished; a version under 'previous' keeps its default routes`,
      ),
      ...about(
        commands,
        (types) =>
          `has instances that may send ${types}, which no relay, feed or route on topic '${outboundTopicOf(definition)}' would deliver: keep delivering each command until they have finished`,
      ),
    ],
    warnings: about(
      doubtful,
      (events) =>
        `has instances that may wait for ${events}, which no route delivers and the current version does not handle: add a route, unless a client still sends each event directly`,
    ),
  };
}

function unroutedEventsOf(
  { project, current, runtime, deployed }: DeliveryFacts,
  ahead: ReadonlySet<string>,
): { readonly lost: readonly string[]; readonly doubtful: readonly string[] } {
  const { machineId, graph, compiled, definition } = runtime;
  const eventOf = ({ event, type }: { readonly event?: string | null; readonly type: string }) =>
    event ?? defaultEventName(type);
  const registered = deployed.filter(({ sink }) => sink === machineId);
  const routes = project.routes.filter(({ machine }) => machine === machineId);
  // If a type now becomes an event that this version does not know, a route for some other type does not replace it.
  const foreign = routes.filter(
    (route) => eventOf(route) !== START_EVENT && !takesEvent(runtime, eventOf(route)),
  );
  const diverted = registered
    .filter(({ topic, type }) => foreign.some((one) => one.topic === topic && one.type === type))
    .map(eventOf);
  const before = registered.map(eventOf);
  const after = routes.map(eventOf).filter((event) => !diverted.includes(event));
  const awaited = graph.transitions.filter(({ kind, from }) => kind === "event" && ahead.has(from));
  const unrouted = [...new Set([...consumedEventsOf(compiled.chart), ...before])]
    .filter((event) => ![...after, START_EVENT, CANCEL_EVENT].includes(event))
    .filter((event) => awaited.some((transition) => matchesEvent(event, transition.event)));
  const unknownTo = ({ chart }: MachineDefinition): readonly string[] => {
    const known = consumedEventsOf(parseChart(chart));
    return unrouted.filter((event) => !known.includes(event));
  };
  // After the deploy, the registered routes no longer show what was removed, so the charts are compared too.
  const [removed, retired] = [unknownTo(definition), unknownTo(current)];
  const replies = replyTypesOf(requestsOf(compiled.chart)).filter((one) => retired.includes(one));
  const lost = unrouted.filter((event) => [...before, ...removed, ...replies].includes(event));
  return { lost, doubtful: retired.filter((event) => !lost.includes(event)) };
}

/** Another project may consume the topic, so a command counts only if this project delivered it, or delivers the others. */
function undeliveredCommandsOf(
  { project, current, runtime: { compiled, definition }, deployed }: DeliveryFacts,
  ahead: ReadonlySet<string>,
): readonly string[] {
  const newest = requestsOf(parseChart(current.chart));
  const deliversAll =
    newest.length > 0 && newest.every((request) => isDelivered(project, current, request));
  const wasDelivered = (command: string): boolean =>
    deployed.some(
      ({ kind, topic, type }) =>
        type === command ||
        (kind === "relay" && type === ANY_TYPE && topic === outboundTopicOf(definition)),
    );
  const commands = requestsOf(compiled.chart)
    .filter((request) => ahead.has(request.waiting) && !isDelivered(project, definition, request))
    .map(({ command }) => command);
  return [...new Set(commands)].filter((command) => deliversAll || wasDelivered(command));
}
