import type { JsonObject } from "../kernel/json.ts";
import { findPriorityProblem } from "../kernel/priority.ts";
import { hasSagaLogic } from "../sagas/saga-model.ts";
import { checkedSources } from "./checked-sources.ts";
import { declaredDataSchemas, requireRouteSchemas } from "./data-schemas.ts";
import { requireRetriesWithinLifetime } from "./declared-keys.ts";
import { requireSharedLimits, withDeclaredLimits } from "./declared-limits.ts";
import { requireDirectSinks } from "./direct-sink.ts";
import { requireDocumentSettings } from "./document-settings.ts";
import { InvalidProjectError } from "./errors.ts";
import { feedSettingsOf } from "./feed-settings.ts";
import { requireKeySources } from "./instance-key.ts";
import { machineIdOf, outboundTopicOf } from "./machine-names.ts";
import {
  requireCount,
  requireMachineCode,
  requireMachineSettings,
  requireRedaction,
} from "./machine-settings.ts";
import { versionsOf } from "./machine-versions.ts";
import { letterTopic, requireName } from "./names.ts";
import { requireObservers, requireReceivers } from "./observers.ts";
import type { ObserverDefinition, ProjectDefinition, TopicDefinition } from "./project.ts";
import { type MachineOptions, type ProjectOptions, withDefaults } from "./project-defaults.ts";
import { refuseMistakes } from "./project-mistakes.ts";
import { requireCommandDelivery } from "./request-delivery.ts";
import { requireConsumerNames } from "./require-consumer-names.ts";
import { requireIntakes } from "./require-intakes.ts";
import { requireSchedules } from "./schedule.ts";
import { requireSearchable } from "./searchable-fields.ts";
import { withSharedSettings } from "./shared-settings.ts";
import { refuseUnknownSettings } from "./unknown-settings.ts";

export { machineIdOf, outboundTopicOf };

type Topic = TopicDefinition & Required<Pick<TopicDefinition, "onUnknown">>;

/** A validated project with its defaults filled in. */
export interface Project extends ProjectDefinition {
  /** Includes the topics named by observers. */
  readonly topics: readonly Topic[];
  readonly observers: readonly ObserverDefinition[];
  /** The project's data schemas, as JSON Schema. */
  readonly schemas: Readonly<Record<string, JsonObject>>;
}

/**
 * Validate a project as far as possible without compiling its charts, and fill in default topics and routes.
 *
 * @throws {InvalidProjectError} naming the field, if a name is invalid, duplicated or refers to nothing
 */
export function defineProject(options: ProjectOptions<MachineOptions>): Project {
  const definition = withDefaults({ ...options, ...checkedSources(options) });
  refuseUnknownSettings(definition);
  const { observers = [] } = definition;
  const topics = topicsOf(definition);
  const machineIds = definition.machines.map(machineIdOf);
  requireConsumerNames(definition, machineIds);
  requireObservers(definition, new Set(machineIds));
  for (const [index, topic] of topics.entries()) requireName(`topics[${index}]`, topic.name);
  requireUnique(
    "topics",
    topics.map((topic) => topic.name),
  );
  requireReceivers(definition, new Set(topics.map(({ name }) => name)), new Set(machineIds));
  requireKeySources(definition);
  requireAttemptSettings(definition);
  for (const [index, machine] of definition.machines.entries()) requireMachineCode(machine, index);
  requireChildren(definition);
  requireRedaction("redaction", definition.redaction);
  requireSearchable(definition);
  requireCount("letterRetention.resolvedMs", definition.letterRetention?.resolvedMs);
  requireCount("letterRetention.unresolvedMs", definition.letterRetention?.unresolvedMs);
  requireRoutes(definition, new Set(topics.map((topic) => topic.name)), new Set(machineIds));
  requireRelays(definition, new Set(topics.map((topic) => topic.name)));
  requireFeeds(definition, new Set(topics.map((topic) => topic.name)));
  requireAnnouncements(definition, new Set(topics.map((topic) => topic.name)));
  requireIntakes(definition, new Set(topics.map((topic) => topic.name)));
  requireDirectSinks(definition.directSinks ?? [], new Set(topics.map((topic) => topic.name)));
  requireSchedules(
    definition.schedules ?? [],
    new Set(topics.map(({ name }) => name)),
    new Set(machineIds),
  );
  requireCommandDelivery(definition);
  requireDocumentSettings(definition);
  const schemas = declaredDataSchemas(definition);
  requireRouteSchemas(definition, schemas);
  const machines = definition.machines.map((one, index) => {
    const field = `machines[${index}]`;
    const limited = withDeclaredLimits(field, definition.name, one);
    requireRetriesWithinLifetime(field, limited);
    return withSharedSettings(limited, definition.redaction);
  });
  requireSharedLimits(machines);
  const project = { ...definition, machines, topics, observers, schemas };
  refuseMistakes(project);
  return project;
}

/** The declared topics, plus those that only observers name. */
function topicsOf(definition: ProjectDefinition): readonly Topic[] {
  const observed = new Set((definition.observers ?? []).map(({ topic }) => topic));
  const forwarded = fullyForwardedTopics(definition);
  const topics = definition.topics.map((topic) => {
    const { name, onUnknown, keyFrom }: TopicDefinition =
      typeof topic === "string" ? { name: topic } : topic;
    const isConsumed = observed.has(name) || forwarded.has(name);
    return {
      name,
      onUnknown: onUnknown ?? (isConsumed ? "ignore" : "dead_letter"),
      ...(keyFrom === undefined ? {} : { keyFrom }),
    };
  });
  for (const { name } of topics) observed.delete(name);
  return [...topics, ...[...observed].map((name) => ({ name, onUnknown: "ignore" as const }))];
}

/** Topics that have no routes and that a relay or feed consumes in full, so that no type on them is unknown. */
function fullyForwardedTopics({ relays = [], feeds = [], routes }: ProjectDefinition): Set<string> {
  const whole = relays.filter(({ types }) => types === undefined);
  const topics = new Set([...whole, ...feeds].map(({ topic }) => topic));
  for (const { topic } of routes) topics.delete(topic);
  return topics;
}

function requireUnique(field: string, names: readonly string[]): void {
  const duplicate = names.find((name, index) => names.indexOf(name) !== index);
  if (duplicate !== undefined) throw new InvalidProjectError(field, `'${duplicate}' appears twice`);
}

function requireAttemptSettings({ machines, relays = [], topics }: ProjectDefinition): void {
  for (const [index, machine] of machines.entries())
    requireMachineSettings(`machines[${index}]`, machine);
  for (const [index, relay] of relays.entries()) {
    requireCount(`relays[${index}].attemptsMax`, relay.attemptsMax);
    requireCount(`relays[${index}].timeoutMs`, relay.timeoutMs);
    requireCount(`relays[${index}].concurrency`, relay.concurrency);
  }
  for (const [index, topic] of topics.entries()) {
    const { onUnknown } = typeof topic === "string" ? {} : topic;
    if (onUnknown === undefined || onUnknown === "dead_letter" || onUnknown === "ignore") continue;
    throw new InvalidProjectError(
      `topics[${index}].onUnknown`,
      `must be 'dead_letter' or 'ignore', got '${String(onUnknown)}'`,
    );
  }
}

function requireChildren({ machines }: ProjectDefinition): void {
  const sagas = machines.filter(({ logic }) => hasSagaLogic(logic)).map(machineIdOf);
  for (const [index, machine] of machines.entries()) {
    const missing = versionsOf(machine)
      .flatMap(({ logic }) => Object.values(logic?.children ?? {}))
      .find(({ machineId }) => !sagas.includes(machineId));
    if (missing === undefined) continue;
    throw new InvalidProjectError(
      `machines[${index}]`,
      `runs the child saga '${missing.machineId}'; add that saga to machines`,
    );
  }
}

function requireRoutes(
  { routes }: ProjectDefinition,
  topics: ReadonlySet<string>,
  machines: ReadonlySet<string>,
): void {
  for (const [index, route] of routes.entries()) {
    const field = `routes[${index}]`;
    if (!topics.has(route.topic)) {
      throw new InvalidProjectError(`${field}.topic`, `'${route.topic}' is not among the topics`);
    }
    if (!machines.has(route.machine)) {
      throw new InvalidProjectError(`${field}.machine`, `no machine '${route.machine}'`);
    }
    if (![undefined, "dead_letter", "ignore"].includes(route.onEarly)) {
      const problem = `must be 'dead_letter' or 'ignore', got '${String(route.onEarly)}'`;
      throw new InvalidProjectError(`${field}.onEarly`, problem);
    }
    const priorityProblem = findPriorityProblem(route.priority);
    if (priorityProblem) throw new InvalidProjectError(`${field}.priority`, priorityProblem);
    if (route.type === "" || route.type === "*") {
      throw new InvalidProjectError(`${field}.type`, `must be an exact type, got '${route.type}'`);
    }
  }
  requireUnique(
    "routes",
    routes.map((route) => `${route.topic} ${route.type} ${route.machine}`),
  );
}

function requireRelays(
  { relays = [], machines }: ProjectDefinition,
  topics: ReadonlySet<string>,
): void {
  for (const [index, relay] of relays.entries()) {
    requireUnique(`relays[${index}].types`, relay.types ?? []);
    if (typeof relay.publish !== "function") {
      throw new InvalidProjectError(`relays[${index}].publish`, "must be a function");
    }
    if (!topics.has(relay.topic)) {
      throw new InvalidProjectError(
        `relays[${index}].topic`,
        `'${relay.topic}' is not among the topics: ${[...topics].join(", ")}`,
      );
    }
  }
  for (const [index, machine] of machines.entries()) {
    const topic = outboundTopicOf(machine);
    if (!topics.has(topic)) {
      throw new InvalidProjectError(
        `machines[${index}].topic`,
        `'${topic}' is not among the topics`,
      );
    }
  }
}

function requireAnnouncements(
  { announceLetters = [] }: ProjectDefinition,
  topics: ReadonlySet<string>,
): void {
  for (const [index, topic] of announceLetters.entries()) {
    const missing = [topic, letterTopic(topic)].find((name) => !topics.has(name));
    if (missing === undefined) continue;
    throw new InvalidProjectError(
      `announceLetters[${index}]`,
      `'${missing}' is not among the topics`,
    );
  }
}

function requireFeeds({ feeds = [] }: ProjectDefinition, topics: ReadonlySet<string>): void {
  for (const [index, feed] of feeds.entries()) {
    const field = `feeds[${index}]`;
    if (typeof feed.sink !== "function" && typeof feed.sink?.open !== "function") {
      throw new InvalidProjectError(`${field}.sink`, "must be a function, or have a method 'open'");
    }
    if (!topics.has(feed.topic)) {
      throw new InvalidProjectError(`${field}.topic`, `'${feed.topic}' is not among the topics`);
    }
    feedSettingsOf(feed, field);
  }
}
