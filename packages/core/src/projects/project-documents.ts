import { asyncapiDocument } from "../asyncapi/asyncapi-document.ts";
import type { AsyncapiServer, BrokerEndpoint, InboundRoute } from "../asyncapi/asyncapi-options.ts";
import { asyncapiSystemDocument } from "../asyncapi/asyncapi-system-document.ts";
import type { Chart } from "../charts/chart.ts";
import { parseChart } from "../charts/parse-chart.ts";
import { defaultEventName } from "../envelope/event-names.ts";
import type { JsonObject } from "../kernel/json.ts";
import { machineIdOf, outboundTopicOf, type Project } from "./define-project.ts";
import { inputOf, intakeTopic, isBrokerPublish } from "./intake.ts";
import type { MachineDefinition } from "./project.ts";

/** The broker of a project that names none: the tables of the database, which carry everything themselves. */
const OWN_QUEUE: AsyncapiServer = {
  host: "database",
  protocol: "postgresql",
  description: "Sagascope's PostgreSQL outbox, which serves as the message queue.",
};

/**
 * The document of one machine of a project, from one of its charts.
 *
 * @param chart an older version; default: the definition's own
 */
export function machineDocumentOf(
  project: Project,
  machine: MachineDefinition,
  chart: Chart = parseChart(machine.chart),
): JsonObject {
  const { title, description } = machine.document ?? {};
  return asyncapiDocument(chart, {
    ...sharedOptions(project),
    routes: inboundRoutesOf(project, machineIdOf(machine)),
    outboundTopic: outboundTopicOf(machine),
    ...(title === undefined ? {} : { title }),
    ...(description === undefined ? {} : { description }),
  });
}

/** The document of a whole project. */
export function systemDocumentOf(project: Project): JsonObject {
  const { title, description, apiVersion } = project.documents ?? {};
  return asyncapiSystemDocument({
    ...sharedOptions(project),
    name: project.name,
    ...(title === undefined ? {} : { title }),
    ...(description === undefined ? {} : { description }),
    ...(apiVersion === undefined ? {} : { apiVersion }),
    machines: project.machines
      .filter(({ document }) => document?.isHidden !== true)
      .map((machine) => ({
        chart: parseChart(machine.chart),
        routes: inboundRoutesOf(project, machineIdOf(machine)),
        outboundTopic: outboundTopicOf(machine),
        ...machine.document,
      })),
    topics: project.topics.map(({ name }) => name),
    observers: project.observers,
  });
}

/** What brings a machine its events, sorted: the order in which routes are written down means nothing. */
function inboundRoutesOf({ routes }: Project, machineId: string): InboundRoute[] {
  return routes
    .filter(({ machine }) => machine === machineId)
    .map(({ topic, type, event }) => ({ topic, type, event: event ?? defaultEventName(type) }))
    .sort((one, other) => compare(one.topic, other.topic) || compare(one.type, other.type));
}

function sharedOptions(project: Project) {
  const { documents = {}, schemas } = project;
  const { version, servers = { queue: OWN_QUEUE } } = documents;
  return {
    ...(version === undefined ? {} : { version }),
    servers,
    schemas,
    withBindings: true,
    endpoints: endpointsOf(project),
  };
}

function endpointsOf({ name, intakes = [], relays = [] }: Project): BrokerEndpoint[] {
  const received = intakes.flatMap((intake): BrokerEndpoint[] => {
    const { broker, from } = intake;
    const layout =
      typeof from === "string"
        ? broker.layoutOf?.(from)
        : inputOf(name, { ...intake, from }).layout;
    return layout ? [{ action: "receive", topic: intakeTopic(intake), ...layout }] : [];
  });
  const sent = relays.flatMap(({ publish, topic, types }): BrokerEndpoint[] => {
    if (!isBrokerPublish(publish)) return [];
    const { broker, to = topic, existing } = publish;
    const layout = existing === undefined ? broker.layoutOf?.(to) : existing.output.layout;
    return layout ? [{ action: "send", topic, ...layout, ...(types && { types }) }] : [];
  });
  return [...received, ...sent];
}

/** By code units, the same on every machine. */
function compare(one: string, other: string): number {
  return one === other ? 0 : one < other ? -1 : 1;
}
