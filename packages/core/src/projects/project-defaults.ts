import { consumedEventsOf } from "../charts/consumed-events.ts";
import { parseChart } from "../charts/parse-chart.ts";
import { START_EVENT } from "../envelope/event-names.ts";
import { replyTypesOf, requestsOf } from "../sagas/chart-requests.ts";
import { InvalidProjectError } from "./errors.ts";
import { outboundTopicOf } from "./machine-names.ts";
import type { MachineDefinition, ProjectDefinition, Route, TopicDefinition } from "./project.ts";

/** The argument of `defineProject`. Only the name is required. */
export type ProjectOptions = Pick<ProjectDefinition, "name"> & Partial<ProjectDefinition>;

/**
 * Fill in topics and routes. A machine gets default routes if the project lists none, or if it comes from `fromXState` and no route
 * names it. Without `topics`, the project has those that its machines and routes use.
 *
 * @throws {InvalidProjectError} if a machine object was listed without `fromXState`
 */
export function withDefaults(options: ProjectOptions): ProjectDefinition {
  const { name, machines = [], routes: given } = options;
  for (const [index, machine] of machines.entries()) {
    if (!("__xstatenode" in Object(machine))) continue;
    throw new InvalidProjectError(
      `machines[${index}]`,
      "is an XState machine; wrap it in fromXState()",
    );
  }
  const isRouted = ({ chart }: MachineDefinition) =>
    given?.some(({ machine }) => machine === (chart as { readonly id?: unknown }).id);
  const inbound = `${name}.commands`;
  const added = machines
    .filter((machine) => given === undefined || (machine.logic?.xstate && !isRouted(machine)))
    .flatMap((machine) => defaultRoutes(machine, inbound));
  const routes = [...(given ?? []), ...added];
  const topics = options.topics ?? defaultTopics(machines, routes);
  const lacksInbound = added.length > 0 && !topics.some((topic) => nameOf(topic) === inbound);
  return { ...options, machines, routes, topics: lacksInbound ? [...topics, inbound] : topics };
}

/**
 * Create one route per chart event, with the type `xsm.<machine>.<EVENT>`; a reply keeps its own type. Only the start
 * event creates an instance, as in XState.
 */
function defaultRoutes({ chart: source, logic }: MachineDefinition, topic: string): Route[] {
  const chart = parseChart(source);
  const { startEvent = START_EVENT } = logic;
  const replies = replyTypesOf(requestsOf(chart));
  return [...new Set([startEvent, ...consumedEventsOf(chart)])].map((event) => ({
    topic,
    type: replies.includes(event) ? event : `xsm.${chart.id}.${event}`,
    machine: chart.id,
    event,
    starts: event === startEvent,
  }));
}

function defaultTopics(
  machines: readonly MachineDefinition[],
  routes: readonly Route[],
): readonly (string | TopicDefinition)[] {
  const routed = new Set(routes.map(({ topic }) => topic));
  const outbound = [...new Set(machines.map(outboundTopicOf))].filter((name) => !routed.has(name));
  return [...routed, ...outbound.map((name) => ({ name, onUnknown: "ignore" as const }))];
}

function nameOf(topic: string | TopicDefinition): string {
  return typeof topic === "string" ? topic : topic.name;
}
