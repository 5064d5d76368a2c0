/** No declared topic can start with this prefix. It is duplicated in the SQL that stores events. */
const PREFIX = "@";

/**
 * A machine's direct topic, whose events go only to that machine and need no route. Clients and callbacks write to it.
 */
export function directTopicOf(machineId: string): string {
  return PREFIX + machineId;
}

/** The machine of a {@link directTopicOf}; undefined for any other topic. */
export function machineOfTopic(topic: string): string | undefined {
  return topic.startsWith(PREFIX) ? topic.slice(PREFIX.length) : undefined;
}
