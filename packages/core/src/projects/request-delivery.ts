import { parseChart } from "../charts/parse-chart.ts";
import { defaultEventName } from "../envelope/event-names.ts";
import { type ChartRequest, replyTypesOf, requestsOf } from "../sagas/chart-requests.ts";
import { hasRequestLogic } from "../sagas/saga-model.ts";
import { InvalidProjectError } from "./errors.ts";
import { machineIdOf, outboundTopicOf } from "./machine-names.ts";
import type { MachineDefinition, ProjectDefinition } from "./project.ts";

/**
 * Warnings for commands without a consumer and replies without a route. They are not errors, because another project
 * may consume the topic.
 */
export function requestWarningsOf(
  project: ProjectDefinition,
  machine: MachineDefinition,
): readonly string[] {
  const id = machineIdOf(machine);
  const requests = requestsOfMachine(machine);
  const routed = project.routes
    .filter((route) => route.machine === id)
    .map(({ event, type }) => event ?? defaultEventName(type));
  return [
    ...requests
      .filter((request) => !isDelivered(project, machine, request))
      .map((request) => `${undelivered(machine, request)}, so it would time out`),
    ...replyTypesOf(requests)
      .filter((type) => !routed.includes(type))
      .map(
        (type) =>
          `no route delivers the reply '${type}' to saga '${id}'; add one, or set the project's 'keepDefaultRoutes'`,
      ),
  ];
}

/**
 * @throws {InvalidProjectError} if a compensation expects no reply and its command has no consumer, since the saga
 *   would falsely report the step as compensated
 */
export function requireCommandDelivery(project: ProjectDefinition): void {
  for (const [index, machine] of project.machines.entries()) {
    const lost = requestsOfMachine(machine).find(
      (request) => request.success === undefined && !isDelivered(project, machine, request),
    );
    if (lost === undefined) continue;
    throw new InvalidProjectError(
      `machines[${index}]`,
      `${undelivered(machine, lost)}; add one, or give the compensation a success reply`,
    );
  }
}

/**
 * The requests of a machine built by `sagaBuilder`. Other charts are not parsed here, so their errors are reported when
 * they are compiled.
 */
function requestsOfMachine({ chart, logic }: MachineDefinition): readonly ChartRequest[] {
  return hasRequestLogic(logic) ? requestsOf(parseChart(chart)) : [];
}

/**
 * Whether a relay, feed or route delivers the request's command. A direct sink does not count, because it may miss
 * events.
 */
export function isDelivered(
  { relays = [], feeds = [], routes }: ProjectDefinition,
  machine: MachineDefinition,
  { command }: ChartRequest,
): boolean {
  const outbound = outboundTopicOf(machine);
  return [...relays, ...feeds, ...routes.map(({ topic, type }) => ({ topic, types: [type] }))].some(
    ({ topic, types }) => topic === outbound && (types?.includes(command) ?? true),
  );
}

function undelivered(machine: MachineDefinition, { command, step }: ChartRequest): string {
  return `no relay, feed or route on topic '${outboundTopicOf(machine)}' delivers the command '${command}' of step '${step}' of saga '${machineIdOf(machine)}'`;
}
