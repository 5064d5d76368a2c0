import { asyncapiDocument } from "../asyncapi/asyncapi-document.ts";
import type { BrokerEndpoint } from "../asyncapi/asyncapi-options.ts";
import { asyncapiSystemDocument } from "../asyncapi/asyncapi-system-document.ts";
import { type KeyedRoute, withContracts } from "../asyncapi/with-contracts.ts";
import { withTransports } from "../asyncapi/with-transports.ts";
import type { Chart } from "../charts/chart.ts";
import { parseChart } from "../charts/parse-chart.ts";
import { defaultEventName } from "../envelope/event-names.ts";
import type { JsonObject } from "../kernel/json.ts";
import { brokerEndpointsOf } from "./broker-endpoints.ts";
import { machineIdOf, outboundTopicOf, type Project } from "./define-project.ts";
import { previousOf } from "./machine-versions.ts";
import type { MachineDefinition } from "./project.ts";

/**
 * The AsyncAPI document of one machine of a project.
 *
 * @param chart an older version; default: the definition's own
 */
export function machineDocumentOf(
  project: Project,
  machine: MachineDefinition,
  chart: Chart = parseChart(machine.chart),
): JsonObject {
  const { title, description } = machine.document ?? {};
  const routes = inboundRoutesOf(project, machineIdOf(machine));
  const outboundTopic = outboundTopicOf(machine);
  const shared = sharedOptions(project, ({ action, topic }) =>
    action === "send" ? topic === outboundTopic : routes.some((route) => route.topic === topic),
  );
  const document = asyncapiDocument(chart, {
    ...shared,
    routes,
    outboundTopic,
    ...(title === undefined ? {} : { title }),
    ...(description === undefined ? {} : { description }),
  });
  return withTransports(withContracts(document, [{ charts: [chart], routes }]), shared.endpoints);
}

/** The AsyncAPI document of a whole project. */
export function systemDocumentOf(project: Project): JsonObject {
  const { title, description, apiVersion } = project.documents ?? {};
  const shared = sharedOptions(project);
  const machines = project.machines
    .filter(({ document }) => document?.isHidden !== true)
    .map((machine) => ({
      chart: parseChart(machine.chart),
      routes: inboundRoutesOf(project, machineIdOf(machine)),
      outboundTopic: outboundTopicOf(machine),
      previous: previousOf(machine)
        .filter(({ document }) => document?.isHidden !== true)
        .map((one) => ({ chart: parseChart(one.chart), outboundTopic: outboundTopicOf(one) })),
      ...machine.document,
    }));
  const document = asyncapiSystemDocument({
    ...shared,
    name: project.name,
    ...(title === undefined ? {} : { title }),
    ...(description === undefined ? {} : { description }),
    ...(apiVersion === undefined ? {} : { apiVersion }),
    machines,
    topics: project.topics.map(({ name }) => name),
    observers: project.observers,
  });
  const contracts = machines.map(({ chart, previous, routes }) => ({
    charts: [chart, ...previous.map((one) => one.chart)] as const,
    routes,
  }));
  return withTransports(withContracts(document, contracts), shared.endpoints);
}

/** A machine's inbound routes, sorted so that their declaration order does not affect the document. */
function inboundRoutesOf({ routes, topics }: Project, machineId: string): KeyedRoute[] {
  return routes
    .filter(({ machine }) => machine === machineId)
    .map(({ topic, type, event, keyFrom, starts = true }) => ({
      topic,
      type,
      event: event ?? defaultEventName(type),
      keyFrom,
      topicKeyFrom: topics.find(({ name }) => name === topic)?.keyFrom,
      starts,
    }))
    .sort((one, other) => compare(one.topic, other.topic) || compare(one.type, other.type));
}

function sharedOptions(project: Project, isWanted?: (endpoint: BrokerEndpoint) => boolean) {
  const version = project.documents?.version;
  return {
    ...(version === undefined ? {} : { version }),
    schemas: project.schemas,
    withBindings: true,
    ...brokerEndpointsOf(project, isWanted),
  };
}

/** Compares by code units, so that the order does not depend on the locale. */
function compare(one: string, other: string): number {
  return one === other ? 0 : one < other ? -1 : 1;
}
