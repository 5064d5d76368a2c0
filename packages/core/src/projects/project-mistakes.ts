import { parseChart } from "../charts/parse-chart.ts";
import { derivedFactsOf } from "../charts/xstate/derived-facts.ts";
import { refuseMistake } from "../kernel/mistakes.ts";
import { plural } from "../kernel/plural.ts";
import { omittedEventsOf } from "../sagas/omitted-events.ts";
import { hasSagaLogic } from "../sagas/saga-model.ts";
import { repeatedTransformsOf } from "./data-schemas.ts";
import { InvalidProjectError } from "./errors.ts";
import { forbiddenFieldsOf } from "./forbidden-fields.ts";
import { machineIdOf, outboundTopicOf } from "./machine-names.ts";
import { versionsOf } from "./machine-versions.ts";
import { ANY_TYPE } from "./names.ts";
import type { MachineDefinition, ProjectDefinition } from "./project.ts";
import { awsCronMistakesOf } from "./schedule.ts";
import { refusedScheduleInputsOf } from "./schedule-input.ts";

/** The wildcards of XState and globs (`*`), RabbitMQ (`#`) and NATS (`>`). */
const WILDCARD = /\*|(^|\.)[#>](\.|$)/;

/**
 * Refuse a project whose settings are valid one by one, but would lose events or give a wrong result.
 *
 * @throws {InvalidProjectError} that lists every such mistake
 */
export function refuseMistakes(project: ProjectDefinition): void {
  const { machines, schedules = [] } = project;
  const mistakes = new Set([
    ...machines.flatMap(unusedPoliciesOf),
    ...machines.flatMap((machine) => consumersOfOmittedEvents(project, machine)),
    ...wildcardsOf(project),
    ...repeatedTransformsOf(project),
    ...forbiddenFieldsOf(project),
    ...schedules.flatMap(awsCronMistakesOf),
    ...schedules.flatMap((schedule) => refusedScheduleInputsOf(project, schedule)),
  ]);
  if (mistakes.size === 0) return;
  const list = [...mistakes].map((mistake) => `\n- ${mistake}`).join("");
  refuseMistake(
    new InvalidProjectError("definition", `has ${plural(mistakes.size, "mistake")}:${list}`),
  );
}

function wildcardsOf(project: ProjectDefinition): readonly string[] {
  const { routes, relays = [], feeds = [], observers = [], receivers = [], schemas = {} } = project;
  const find = (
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
      find(`the route to '${machine}'`, [type], "add a route for each type"),
    ),
    ...relays.flatMap(({ name, types }) =>
      find(
        `relay '${name}'`,
        types?.filter((type) => type !== ANY_TYPE),
      ),
    ),
    ...feeds.flatMap(({ name, types }) => find(`feed '${name}'`, types)),
    ...observers.flatMap(({ name, types }) => find(`observer '${name}'`, types)),
    ...receivers.flatMap(({ name, types }) => find(`receiver '${name}'`, types, "list each type")),
    ...project.machines.flatMap((machine) =>
      find(
        `the option 'emits' of '${machineIdOf(machine)}'`,
        machine.logic.xstate &&
          derivedFactsOf(parseChart(machine.chart))?.emits.map(({ type }) => type),
        "list each type",
      ),
    ),
    ...find("'schemas'", Object.keys(schemas), "give each type its schema"),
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

function consumersOfOmittedEvents(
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
