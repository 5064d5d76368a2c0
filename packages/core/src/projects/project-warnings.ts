import { parseChart } from "../charts/parse-chart.ts";
import { derivedFactsOf } from "../charts/xstate/derived-facts.ts";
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
import { maskedInputWarningsOf } from "./searchable-fields.ts";
import { renamedLimitsOf, replacedSettingsOf } from "./shared-settings.ts";
import { ANY_TYPE } from "./subscriptions.ts";

/** The wildcards of XState and globs (`*`), RabbitMQ (`#`) and NATS (`>`). */
const WILDCARD = /\*|(^|\.)[#>](\.|$)/;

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
    ...ofMachines,
    ...wildcardWarningsOf(project),
    ...maskedInputWarningsOf(project),
    ...schemaWarningsOf(project),
    ...forbiddenFieldWarningsOf(project),
    ...(project.schedules ?? []).flatMap(scheduleWarningsOf),
    ...(project.schedules ?? []).flatMap((one) => scheduleInputWarningsOf(project, one)),
  ];
}

function wildcardWarningsOf(project: ProjectDefinition): readonly string[] {
  const { routes, relays = [], feeds = [], observers = [], receivers = [], schemas = {} } = project;
  const warn = (
    label: string,
    types: readonly string[] = [],
    advice = "list each type, or omit 'types' for all",
  ): readonly string[] =>
    types
      .filter((type) => WILDCARD.test(type))
      .map(
        (type) =>
          `${label} has the type '${type}', but types must be exact and wildcards are not expanded: ${advice}`,
      );
  return [
    ...routes.flatMap(({ machine, type }) =>
      warn(`the route to '${machine}'`, [type], "add a route for each type"),
    ),
    ...relays.flatMap(({ name, types }) =>
      warn(
        `relay '${name}'`,
        types?.filter((type) => type !== ANY_TYPE),
      ),
    ),
    ...feeds.flatMap(({ name, types }) => warn(`feed '${name}'`, types)),
    ...observers.flatMap(({ name, types }) => warn(`observer '${name}'`, types)),
    ...receivers.flatMap(({ name, types }) => warn(`receiver '${name}'`, types, "list each type")),
    ...project.machines.flatMap((machine) =>
      warn(
        `the option 'emits' of '${machineIdOf(machine)}'`,
        machine.logic.xstate &&
          derivedFactsOf(parseChart(machine.chart))?.emits.map(({ type }) => type),
        "list each type",
      ),
    ),
    ...warn("'schemas'", Object.keys(schemas), "give each type its schema"),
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
