import { machineOfTopic } from "@sagascope/core/internal";

interface Sent {
  readonly machineId: string | null;
  readonly source: string;
  readonly topic: string;
}

/** Attribute a command to a child saga, such as its start, to the parent, which is named only in its `source`. */
export function withParent<Event extends Sent>(event: Event): Event {
  if (event.machineId !== null || machineOfTopic(event.topic) === undefined) return event;
  const [, parent] = /^xsm\/(.+)$/.exec(event.source) ?? [];
  return parent ? { ...event, machineId: parent } : event;
}
