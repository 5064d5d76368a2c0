/**
 * The prefix of direct topics. No declared topic can start with it. The SQL that stores events has a copy of this
 * prefix.
 */
const PREFIX = "@";

/**
 * A machine's direct topic, whose events go only to that machine and need no route. Clients and callbacks write to it.
 */
export function directTopicOf(machineId: string): string {
  return PREFIX + machineId;
}

/** The machine that a direct topic (see {@link directTopicOf}) belongs to; undefined for any other topic. */
export function machineOfTopic(topic: string): string | undefined {
  return topic.startsWith(PREFIX) ? topic.slice(PREFIX.length) : undefined;
}
