/** No declared topic can start with it. The SQL that stores events has it too. */
const PREFIX = "@";

/** The topic whose events go to one machine without a route, and to nothing else. Clients and callbacks write to it. */
export function directTopicOf(machineId: string): string {
  return PREFIX + machineId;
}

/** The machine of a {@link directTopicOf}; undefined for any other topic. */
export function machineOfTopic(topic: string): string | undefined {
  return topic.startsWith(PREFIX) ? topic.slice(PREFIX.length) : undefined;
}
