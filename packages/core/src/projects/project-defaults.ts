import { consumedEventsOf } from "../charts/consumed-events.ts";
import { parseChart } from "../charts/parse-chart.ts";
import { defaultEventName, START_EVENT } from "../envelope/event-names.ts";
import { valueAt } from "../kernel/json-pointer.ts";
import { replyTypesOf, requestsOf } from "../sagas/chart-requests.ts";
import { hasSagaLogic } from "../sagas/saga-model.ts";
import { InvalidProjectError } from "./errors.ts";
import { outboundTopicOf } from "./machine-names.ts";
import { previousOf, versionsOf } from "./machine-versions.ts";
import type { MachineDefinition, ProjectDefinition, Route, TopicDefinition } from "./project.ts";

/** The argument of `defineProject`. Only the name is required. */
export type ProjectOptions<Machine = MachineDefinition> = Pick<ProjectDefinition, "name"> &
  Partial<Omit<ProjectDefinition, "machines">> & {
    /** The sagas and machines that the project runs. A chart that names no code needs no `logic`. Default: none. */
    readonly machines?: readonly Machine[];
  };

/** A machine as `defineProject` takes it. */
export type MachineOptions = Omit<MachineDefinition, "logic" | "previous"> &
  Partial<Pick<MachineDefinition, "logic">> & { readonly previous?: readonly MachineOptions[] };

/**
 * Fill in topics and routes. A machine gets default routes if the project lists none or keeps them, or if it comes from `fromXState`
 * and no route names it. Without `topics`, the project has those that its machines and routes use.
 *
 * @throws {InvalidProjectError} if an entry of `machines` is not a machine definition
 */
export function withDefaults(options: ProjectOptions<MachineOptions>): ProjectDefinition {
  const { name, machines: declared = [], routes: given, keepDefaultRoutes } = options;
  for (const [index, machine] of declared.entries()) requireDefinition(index, Object(machine));
  const machines = declared.map(withLogic);
  const isRouted = ({ chart }: MachineDefinition) =>
    given?.some(({ machine }) => machine === (chart as { readonly id?: unknown }).id);
  const inbound = `${name}.commands`;
  const isReplaced = (route: Route) =>
    given?.some(
      ({ machine, topic, type, event = defaultEventName(type) }) =>
        machine === route.machine &&
        (event === route.event || (topic === route.topic && type === route.type)),
    );
  const added = machines
    .filter(
      (machine) =>
        given === undefined || keepDefaultRoutes || (machine.logic?.xstate && !isRouted(machine)),
    )
    .flatMap((machine) => defaultRoutes(machine, inbound))
    .filter((route) => !isReplaced(route));
  const routes = [...(given ?? []).map((route) => withStarts(route, machines)), ...added];
  const topics =
    options.topics ?? withOutboundTopics([...new Set(routes.map(({ topic }) => topic))], machines);
  const lacksInbound = added.length > 0 && !topics.some((topic) => nameOf(topic) === inbound);
  const listed = lacksInbound ? [...topics, inbound] : topics;
  const previous = machines.flatMap((machine) =>
    previousOf(machine).filter((one) => outboundTopicOf(one) !== outboundTopicOf(machine)),
  );
  return { ...options, machines, routes, topics: withOutboundTopics(listed, previous) };
}

/** A saga without a `startEvent` runs its first step when it is created, so any event but its start would run it without input. */
function withStarts(route: Route, machines: readonly MachineDefinition[]): Route {
  if (route.starts !== undefined || (route.event ?? defaultEventName(route.type)) === START_EVENT)
    return route;
  const { logic } = machines.find(({ chart }) => valueAt(chart, "/id") === route.machine) ?? {};
  const lacksInput = logic !== undefined && hasSagaLogic(logic) && logic.startEvent === undefined;
  return lacksInput ? { ...route, starts: false } : route;
}

/** Give each version without `logic` an empty one. Compiling its chart then reports any code that the chart names. */
function withLogic(machine: MachineOptions): MachineDefinition {
  if (hasLogic(machine)) return machine;
  const { logic, previous, ...settings } = machine;
  return {
    ...settings,
    logic: logic ?? {},
    ...(previous && { previous: previous.map(withLogic) }),
  };
}

function hasLogic(machine: MachineOptions): machine is MachineDefinition {
  return Boolean(machine.logic) && (machine.previous ?? []).every(hasLogic);
}

function requireDefinition(index: number, given: Readonly<Record<string, unknown>>): void {
  const field = `machines[${index}]`;
  if ("__xstatenode" in given)
    throw new InvalidProjectError(field, "is an XState machine; wrap it in fromXState()");
  if (given.chart !== undefined) return;
  const problem = "has no chart; use the result of defineMachine(), or end a saga with .machine()";
  throw new InvalidProjectError(field, problem);
}

/**
 * Create one route per chart event of any version, with the type `xsm.<machine>.<EVENT>`; a reply keeps its own type.
 * Only the current start event creates an instance, as in XState.
 */
function defaultRoutes(machine: MachineDefinition, topic: string): Route[] {
  const { id } = parseChart(machine.chart);
  const { startEvent = START_EVENT } = machine.logic;
  // `requireMachineCode` reports the versions that belong to no machine, or to another.
  const versions = versionsOf(machine).filter(({ chart }) => valueAt(chart, "/id") === id);
  const routes = versions.flatMap((version) => {
    const chart = parseChart(version.chart);
    const replies = replyTypesOf(requestsOf(chart));
    return [startEvent, ...consumedEventsOf(chart)].map((event) => ({
      topic,
      type: replies.includes(event) ? event : `xsm.${id}.${event}`,
      machine: id,
      event,
      starts: event === startEvent,
    }));
  });
  return [...new Map(routes.map((route) => [route.type, route])).values()];
}

function withOutboundTopics(
  topics: readonly (string | TopicDefinition)[],
  machines: readonly MachineDefinition[],
): readonly (string | TopicDefinition)[] {
  const listed = topics.map(nameOf);
  const added = [...new Set(machines.map(outboundTopicOf))].filter(
    (name) => !listed.includes(name),
  );
  return [...topics, ...added.map((name) => ({ name, onUnknown: "ignore" as const }))];
}

function nameOf(topic: string | TopicDefinition): string {
  return typeof topic === "string" ? topic : topic.name;
}
