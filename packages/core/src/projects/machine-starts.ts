import { declaredSchemas, schemaFor } from "../asyncapi/declared-schemas.ts";
import { chartGraph } from "../charts/graph.ts";
import { matchesEvent } from "../charts/matches-event.ts";
import { parseChart } from "../charts/parse-chart.ts";
import { initialContext } from "../charts/xstate-config.ts";
import { CANCEL_EVENT, defaultEventName, START_EVENT } from "../envelope/event-names.ts";
import type { JsonObject } from "../kernel/json.ts";
import type { Project } from "./define-project.ts";
import type { MachineDefinition } from "./project.ts";

/**
 * One way to create an instance of a machine. Workers store these in the database for the console, which does not load
 * the project.
 */
export interface MachineStart {
  /** What the caller supplies: the `input` of `client.start`, the data of a first `event`, or `nothing`. */
  readonly takes: "input" | "event" | "nothing";
  /** The chart event that receives the data. Absent if the input goes to the context. */
  readonly event?: string;
  /** The declared JSON Schema of the data. */
  readonly schema?: JsonObject;
  /** A route that starts an instance with the same data. */
  readonly route?: { readonly topic: string; readonly type: string };
  /** Set if the machine has `secondStart: "ignore"`, so that a client does not throw for another input. */
  readonly ignoresSecond?: true;
}

/** The ways to start a machine, the usual one first. There is always at least one. */
export function machineStartsOf(project: Project, machine: MachineDefinition): MachineStart[] {
  const chart = parseChart(machine.chart);
  const { startEvent, xstate } = machine.logic;
  const schemas = declaredSchemas(chart, project.schemas);
  const routes = project.routes
    .filter((route) => route.machine === chart.id && route.starts !== false)
    .map(({ topic, type, event }) => ({ topic, type, event: event ?? defaultEventName(type) }));
  const ofSecond = machine.secondStart === "ignore" && ({ ignoresSecond: true } as const);
  const startBy = (takes: MachineStart["takes"], event: string | undefined): MachineStart => {
    const route = routes.find((each) => each.event === (event ?? START_EVENT));
    const names = [route?.type, event ?? START_EVENT].filter((name) => name !== undefined);
    const { declared } = schemaFor(schemas, ...names);
    return {
      takes,
      ...(event !== undefined && { event }),
      ...(declared && { schema: declared }),
      ...(route && { route: { topic: route.topic, type: route.type } }),
      ...ofSecond,
    };
  };
  if (startEvent !== undefined) return [startBy("input", startEvent)];

  const patterns = initialEventsOf(chart);
  const byEvent = [...new Set(routes.map(({ event }) => event))]
    .filter((event) => event !== START_EVENT && event !== CANCEL_EVENT)
    .filter((event) => patterns.some((pattern) => matchesEvent(event, pattern)))
    .map((event) => startBy("event", event));
  if (xstate !== undefined || "input" in initialContext(chart, machine.logic, undefined))
    return [startBy("input", undefined), ...byEvent];
  return [...byEvent, { takes: "nothing", ...ofSecond }];
}

/**
 * The events handled by a new instance's initial states. The root's events apply in every state, so they do not count
 * as start events.
 */
function initialEventsOf(chart: Parameters<typeof chartGraph>[0]): readonly string[] {
  const { states, transitions } = chartGraph(chart);
  const isInitial = (path: string): boolean => {
    const parent = states.find((state) => state.path === path)?.parent;
    if (parent === undefined) return true;
    const above = states.find((state) => state.path === parent);
    return (above?.kind === "parallel" || above?.initial === path) && isInitial(parent);
  };
  const initial = transitions.filter(({ kind, from }) => kind === "event" && isInitial(from));
  const ofStates = initial.filter(({ from }) => from !== "");
  return (ofStates.length > 0 ? ofStates : initial).map(({ event }) => event);
}
