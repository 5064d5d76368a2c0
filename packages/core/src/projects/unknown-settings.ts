import { describeUnknownOptions, fieldsOf } from "../kernel/unknown-options.ts";
import { unknownPolicyOptionsOf } from "../sagas/unknown-options.ts";
import { machineIdOf } from "./machine-names.ts";
import type { MachineDefinition, ProjectDefinition, Route, ServicePolicy } from "./project.ts";

const OF_PROJECT = fieldsOf<ProjectDefinition>({
  name: true,
  machines: true,
  topics: true,
  routes: true,
  keepDefaultRoutes: true,
  relays: true,
  observers: true,
  receivers: true,
  feeds: true,
  directSinks: true,
  intakes: true,
  deadLetterSources: true,
  schedules: true,
  announceLetters: true,
  schemas: true,
  documents: true,
  causationDepthMax: true,
  redaction: true,
  letterRetention: true,
  cause: true,
});

/** The settings of a machine, besides its chart and logic. */
export const MACHINE_SETTINGS = fieldsOf<Omit<MachineDefinition, "chart" | "logic">>({
  previous: true,
  compatibleWith: true,
  topic: true,
  services: true,
  dedupKey: true,
  receiptTtlMs: true,
  attemptsMax: true,
  afterEnd: true,
  secondStart: true,
  redactKeys: true,
  redaction: true,
  includeSnapshot: true,
  searchable: true,
  document: true,
  verify: true,
});

const OF_MACHINE = ["chart", "logic", ...MACHINE_SETTINGS];

const OF_SERVICE = fieldsOf<ServicePolicy>({
  timeoutMs: true,
  attemptsMax: true,
  backoffMs: true,
  retry: true,
  readOnly: true,
  keyLifetimeMs: true,
  concurrency: true,
  rate: true,
  perKey: true,
  limitName: true,
  limitProject: true,
});

const OF_ROUTE = fieldsOf<Route>({
  topic: true,
  type: true,
  machine: true,
  event: true,
  validate: true,
  parse: true,
  keyFrom: true,
  starts: true,
});

/** A warning for each unknown setting of a project, its machines, their services and its routes. */
export function unknownSettingsOf(project: ProjectDefinition): readonly string[] {
  return [
    ...describeUnknownOptions("the project", project, OF_PROJECT),
    ...project.machines.flatMap(unknownMachineSettingsOf),
    ...project.routes.flatMap((route) =>
      describeUnknownOptions(`the route of '${route.type}'`, route, OF_ROUTE),
    ),
  ];
}

function unknownMachineSettingsOf(machine: MachineDefinition): readonly string[] {
  const owner = `machine '${machineIdOf(machine)}'`;
  return [
    ...describeUnknownOptions(owner, machine, OF_MACHINE),
    ...Object.entries(machine.services ?? {}).flatMap(([service, policy]) => [
      ...describeUnknownOptions(`service '${service}' of ${owner}`, policy, OF_SERVICE),
      ...unknownPolicyOptionsOf(`service '${service}' of ${owner}`, policy),
    ]),
  ];
}
