import { parseChart } from "../charts/parse-chart.ts";
import { omittedEventsOf } from "../sagas/omitted-events.ts";
import { hasSagaLogic } from "../sagas/saga-model.ts";
import { schemaWarningsOf } from "./data-schemas.ts";
import { forbiddenFieldWarningsOf } from "./forbidden-fields.ts";
import { machineIdOf, outboundTopicOf } from "./machine-names.ts";
import { versionsOf } from "./machine-versions.ts";
import type { MachineDefinition, ProjectDefinition } from "./project.ts";
import { requestWarningsOf } from "./request-delivery.ts";
import { scheduleWarningsOf } from "./schedule.ts";
import { scheduleInputWarningsOf } from "./schedule-input.ts";
import { renamedLimitsOf, replacedSettingsOf } from "./shared-settings.ts";
import { unknownSettingsOf } from "./unknown-settings.ts";

/** Likely mistakes that do not stop a project from loading, one sentence each. */
export function projectWarningsOf(project: ProjectDefinition): readonly string[] {
  const ofMachines = project.machines.flatMap((machine) => [
    ...(machine.logic.warnings ?? []),
    ...unusedPoliciesOf(machine),
    ...replacedSettingsOf(machine),
    ...renamedLimitsOf(machine),
    ...requestWarningsOf(project, machine),
    ...omittedEventWarningsOf(project, machine),
  ]);
  return [
    ...unknownSettingsOf(project),
    ...ofMachines,
    ...schemaWarningsOf(project),
    ...forbiddenFieldWarningsOf(project),
    ...(project.schedules ?? []).flatMap(scheduleWarningsOf),
    ...(project.schedules ?? []).flatMap((one) => scheduleInputWarningsOf(project, one)),
  ];
}

function unusedPoliciesOf(machine: MachineDefinition): readonly string[] {
  const { services = {} } = machine;
  const known = versionsOf(machine).flatMap(({ logic }) =>
    Object.keys({ ...logic?.services, ...logic?.actions }),
  );
  const names = Object.keys(machine.logic?.services ?? {}).map((name) => `'${name}'`);
  return Object.keys(services)
    .filter((name) => !known.includes(name))
    .map(
      (name) =>
        `the policy for '${name}' has no effect: machine '${machineIdOf(machine)}' has no such service or action (its services: ${names.join(", ") || "none"})`,
    );
}

function omittedEventWarningsOf(
  { routes, relays = [], feeds = [] }: ProjectDefinition,
  machine: MachineDefinition,
): readonly string[] {
  if (!hasSagaLogic(machine.logic)) return [];
  const omitted = omittedEventsOf(parseChart(machine.chart));
  return [
    ...routes.map((route) => ({
      ...route,
      types: [route.type],
      label: `the route to '${route.machine}'`,
    })),
    ...relays.map((relay) => ({ ...relay, label: `relay '${relay.name}'` })),
    ...feeds.map((feed) => ({ ...feed, label: `feed '${feed.name}'` })),
  ]
    .filter(({ topic }) => topic === outboundTopicOf(machine))
    .flatMap(({ label, types = [] }) =>
      types
        .filter((type) => omitted.includes(type))
        .map(
          (type) =>
            `${label} consumes '${type}', which saga '${machineIdOf(machine)}' does not publish because it has 'stepEvents: false'`,
        ),
    );
}
