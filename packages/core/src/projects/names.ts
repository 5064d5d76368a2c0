import { InvalidProjectError } from "./errors.ts";

const NAME = /^[A-Za-z0-9][A-Za-z0-9_.-]{0,99}$/;

/**
 * Names are used in keys, URLs and SQL parameters, so they are restricted to characters that stay readable in all of
 * them.
 *
 * @throws {InvalidProjectError} if the name is invalid
 */
export function requireName(field: string, name: string): void {
  if (NAME.test(name)) return;
  throw new InvalidProjectError(
    field,
    `must be 1 to 100 letters, digits, '_', '.' or '-', got '${name}'`,
  );
}

/**
 * The prefix of direct topics. No declared topic can start with it. The SQL that stores events has a copy of this
 * prefix.
 */
const DIRECT_PREFIX = "@";

/**
 * A machine's direct topic, whose events go only to that machine and need no route. Clients and callbacks write to it.
 */
export function directTopicOf(machineId: string): string {
  return DIRECT_PREFIX + machineId;
}

/** The machine that a direct topic (see {@link directTopicOf}) belongs to; undefined for any other topic. */
export function machineOfTopic(topic: string): string | undefined {
  return topic.startsWith(DIRECT_PREFIX) ? topic.slice(DIRECT_PREFIX.length) : undefined;
}

const LETTER_SUFFIX = ".dlq";

/** The topic on which the dead letters of a topic are announced: `orders` gives `orders.dlq`. */
export function letterTopic(topic: string): string {
  return `${topic}${LETTER_SUFFIX}`;
}

/**
 * The wildcard event type. In a relay's subscription it matches every type; in the project's own subscription it
 * matches the types that have no route.
 */
export const ANY_TYPE = "*";
