import { InvalidProjectError } from "./errors.ts";
import { requireName } from "./names.ts";
import type { ObserverDefinition, ProjectDefinition } from "./project.ts";

const DOTTED_PATH = /^(?!\/)[^.\p{Cc}]+(?:\.[^.\p{Cc}]+)*$/u;

const ADDRESS = /^[^\p{Cc}\p{Cs}]{1,255}$/u;

/**
 * @throws {InvalidProjectError} if an observer is indistinguishable from another observer or a machine, or has
 *   conflicting settings
 */
export function requireObservers(
  { observers = [], topics }: ProjectDefinition,
  machineIds: ReadonlySet<string>,
): void {
  const deadLetteringTopics = new Set(
    topics.flatMap((topic) =>
      typeof topic !== "string" && topic.onUnknown === "dead_letter" ? [topic.name] : [],
    ),
  );
  for (const [index, observer] of observers.entries()) {
    const field = `observers[${index}]`;
    requireName(`${field}.name`, observer.name);
    requireName(`${field}.topic`, observer.topic);
    requireTypes(`${field}.types`, observer.types);
    requireFinalTypes(`${field}.finalTypes`, observer);
    requireCompareBy(`${field}.compareBy`, observer.compareBy);
    if (machineIds.has(observer.name)) {
      throw new InvalidProjectError(`${field}.name`, `'${observer.name}' is a machine`);
    }
    if (observer.source?.trim() === "") {
      throw new InvalidProjectError(`${field}.source`, "must not be empty");
    }
    if (deadLetteringTopics.has(observer.topic)) {
      const problem = `'${observer.topic}' dead-letters unrouted events: remove its onUnknown`;
      throw new InvalidProjectError(`${field}.topic`, problem);
    }
    requireDistinguishable(field, observer, observers.slice(0, index));
  }
}

/** @throws {InvalidProjectError} if a receiver is incomplete, is declared twice or names an unknown topic */
export function requireReceivers(
  { receivers = [] }: ProjectDefinition,
  topics: ReadonlySet<string>,
  machineIds: ReadonlySet<string>,
): void {
  for (const [index, { name, topic, types, queue, group }] of receivers.entries()) {
    const field = `receivers[${index}]`;
    requireName(`${field}.name`, name ?? "");
    if (machineIds.has(name)) {
      throw new InvalidProjectError(`${field}.name`, `'${name}' is a machine`);
    }
    if (!topics.has(topic)) {
      const problem = `'${topic}' is not among the topics: ${[...topics].join(", ")}`;
      throw new InvalidProjectError(`${field}.topic`, problem);
    }
    requireTypeList(`${field}.types`, types);
    if (types.length === 0) throw new InvalidProjectError(`${field}.types`, "must name a type");
    for (const [setting, address] of Object.entries({ queue, group })) {
      if (address === undefined || (typeof address === "string" && ADDRESS.test(address))) continue;
      throw new InvalidProjectError(`${field}.${setting}`, "must be its name at the broker");
    }
    if (queue !== undefined && group !== undefined) {
      throw new InvalidProjectError(
        `${field}.group`,
        "is for Kafka, and queue for RabbitMQ: set one",
      );
    }
    if (receivers.slice(0, index).some((one) => one.name === name && one.topic === topic)) {
      throw new InvalidProjectError(`${field}.name`, `'${name}' receives from '${topic}' twice`);
    }
  }
}

function requireFinalTypes(field: string, { types, finalTypes = [] }: ObserverDefinition): void {
  requireTypeList(field, finalTypes);
  const unlisted = finalTypes.find((type) => types?.includes(type) === false);
  if (unlisted === undefined) return;
  throw new InvalidProjectError(field, `'${unlisted}' is not among the observer's types`);
}

function requireCompareBy(field: string, path: unknown): void {
  if (path === undefined || (typeof path === "string" && DOTTED_PATH.test(path))) return;
  const problem = `must be one dotted path in the event's data, such as 'shipping.method', got ${JSON.stringify(path)}`;
  throw new InvalidProjectError(field, problem);
}

function requireTypeList(field: string, types: readonly string[]): void {
  if (!Array.isArray(types) || types.some((type) => typeof type !== "string")) {
    throw new InvalidProjectError(field, "must be a list of event types");
  }
  requireExactTypes(field, types);
}

function requireTypes(field: string, types: readonly string[] | undefined): void {
  if (types?.length === 0) {
    throw new InvalidProjectError(field, "must name a type, or be omitted to match any");
  }
  requireExactTypes(field, types ?? []);
}

function requireExactTypes(field: string, types: readonly string[]): void {
  for (const type of types) {
    if (type !== "" && type !== "*") continue;
    throw new InvalidProjectError(field, `must be exact types, got '${type}'`);
  }
}

function requireDistinguishable(
  field: string,
  { name, topic, source, types }: ObserverDefinition,
  before: readonly ObserverDefinition[],
): void {
  for (const other of before) {
    if (other.topic !== topic) continue;
    if (other.name === name) {
      throw new InvalidProjectError(`${field}.name`, `'${name}' observes '${topic}' twice`);
    }
    if (other.source !== source) continue;
    const shared = types?.find((type) => other.types?.includes(type));
    if (shared === undefined && (types ?? other.types) !== undefined) continue;
    const fix = shared === undefined ? "or list their types" : `or list '${shared}' for only one`;
    const problem = `must distinguish '${name}' from '${other.name}', which is on the same topic: give them different sources, ${fix}`;
    throw new InvalidProjectError(`${field}.source`, problem);
  }
}

/** Whether a topic has an observer, and none of the project's routes, relays or feeds consumes it. */
export function isOnlyObserved(
  project: Partial<Pick<ProjectDefinition, "observers" | "routes" | "relays" | "feeds">>,
  topic: string,
): boolean {
  const { observers = [], routes = [], relays = [], feeds = [] } = project;
  const isOnTopic = (one: { readonly topic: string }): boolean => one.topic === topic;
  return observers.some(isOnTopic) && ![...routes, ...relays, ...feeds].some(isOnTopic);
}
