import { refuseMistake } from "../kernel/mistakes.ts";
import { describeUnknownOption, fieldsOf } from "../kernel/unknown-options.ts";
import type { DirectSinkDefinition } from "./direct-sink.ts";
import { InvalidProjectError } from "./errors.ts";
import type { FeedDefinition } from "./feed.ts";
import type { IntakeDefinition } from "./intake.ts";
import type {
  LetterRetention,
  MachineDefinition,
  ObserverDefinition,
  ProjectDefinition,
  ReceiverDefinition,
  RelayDefinition,
  Route,
  ServicePolicy,
  TopicDefinition,
} from "./project.ts";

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

const OF_RETENTION = fieldsOf<LetterRetention>({ resolvedMs: true, unresolvedMs: true });

/** The settings of the entries of each list. Schedules and dead-letter sources are checked with their own rules. */
const OF_ENTRIES = {
  routes: fieldsOf<Route>({
    topic: true,
    type: true,
    machine: true,
    event: true,
    validate: true,
    parse: true,
    keyFrom: true,
    starts: true,
    onEarly: true,
    priority: true,
  }),
  topics: fieldsOf<TopicDefinition>({ name: true, onUnknown: true, keyFrom: true }),
  relays: fieldsOf<RelayDefinition>({
    name: true,
    topic: true,
    types: true,
    publish: true,
    attemptsMax: true,
    countsNetworkErrors: true,
    timeoutMs: true,
    concurrency: true,
  }),
  observers: fieldsOf<ObserverDefinition>({
    name: true,
    topic: true,
    source: true,
    types: true,
    finalTypes: true,
    compareBy: true,
    searchable: true,
  }),
  receivers: fieldsOf<ReceiverDefinition>({
    name: true,
    topic: true,
    types: true,
    queue: true,
    group: true,
  }),
  feeds: fieldsOf<FeedDefinition>({
    name: true,
    topic: true,
    sink: true,
    types: true,
    startAt: true,
    partitions: true,
    batchSize: true,
    leaseMs: true,
    renewMs: true,
    requireLease: true,
    pollMs: true,
    retryMinMs: true,
    retryMaxMs: true,
    timeoutMs: true,
    onPoison: true,
  }),
  directSinks: fieldsOf<DirectSinkDefinition>({
    name: true,
    publish: true,
    topics: true,
    waitingMax: true,
  }),
  intakes: fieldsOf<IntakeDefinition>({
    broker: true,
    from: true,
    topic: true,
    decode: true,
    holdTimersMs: true,
  }),
} as const;

/** @throws {InvalidProjectError} with the nearest name, if a project or one of its parts has an unknown setting */
export function refuseUnknownSettings(project: ProjectDefinition): void {
  refuseUnknown("definition", project, OF_PROJECT);
  refuseUnknown("letterRetention", project.letterRetention, OF_RETENTION);
  for (const [index, machine] of project.machines.entries())
    refuseInMachine(`machines[${index}]`, machine);
  for (const [list, known] of Object.entries(OF_ENTRIES))
    for (const [index, entry] of (project[list as keyof typeof OF_ENTRIES] ?? []).entries())
      refuseUnknown(`${list}[${index}]`, entry, known);
}

function refuseInMachine(field: string, machine: MachineDefinition): void {
  refuseUnknown(field, machine, OF_MACHINE);
  for (const [service, policy] of Object.entries(machine.services ?? {}))
    refuseUnknown(`${field}.services.${service}`, policy, OF_SERVICE);
  for (const [index, version] of (machine.previous ?? []).entries())
    refuseInMachine(`${field}.previous[${index}]`, version);
}

function refuseUnknown(field: string, settings: unknown, known: readonly string[]): void {
  if (typeof settings !== "object" || settings === null) return;
  const problem = describeUnknownOption(settings, known);
  if (problem !== undefined) refuseMistake(new InvalidProjectError(field, problem));
}
