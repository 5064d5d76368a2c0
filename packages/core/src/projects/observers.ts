import { InvalidProjectError } from "./errors.ts";
import { requireName } from "./names.ts";
import type { ObserverDefinition, ProjectDefinition } from "./project.ts";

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

function requireTypes(field: string, types: readonly string[] | undefined): void {
  if (types?.length === 0) {
    throw new InvalidProjectError(field, "must name a type, or be omitted to match any");
  }
  for (const type of types ?? []) {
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
