import { triggerWords } from "@/lib/event-words.ts";
import type { RouterOutputs } from "@/trpc/react.tsx";

/** A parsed AsyncAPI document. */
export type Document = RouterOutputs["asyncapi"]["get"];
export type DocumentKind = Document["kind"];
export type Message = Document["messages"][number];
/** One event type across all documents. */
export type EventType = RouterOutputs["asyncapi"]["eventType"];
/** Recent counts of sent and received events. */
export type Traffic = RouterOutputs["asyncapi"]["traffic"];
export type TypeTraffic = Traffic["types"][number];
/** The changes since an earlier version. */
export type Changes = RouterOutputs["asyncapi"]["changes"];
export type Change = Changes["changes"][number];

/** The topics and types under which a message's events are stored. An imported document may have other names for them. */
export function eventsOf(message: Message): readonly Pick<Message, "topic" | "type">[] {
  return message.events?.length ? message.events : [message];
}

/**
 * The traffic of the message's events; undefined if there is none. A message with several types has no count of subjects,
 * because one subject may have each of them.
 */
export function trafficOf(
  message: Message,
  traffic: Traffic | undefined,
): (Omit<TypeTraffic, "subjects"> & { readonly subjects: number | undefined }) | undefined {
  const [newest, ...others] = (traffic?.types ?? [])
    .filter(({ direction }) => direction === message.direction)
    .filter(({ topic, type }) =>
      eventsOf(message).some((one) => one.topic === topic && one.type === type),
    )
    .sort((one, other) => other.lastAt.getTime() - one.lastAt.getTime());
  if (newest === undefined || others.length === 0) return newest;
  return {
    ...newest,
    count: others.reduce((sum, { count }) => sum + count, newest.count),
    trend: newest.trend.map((own, at) =>
      others.reduce((sum, { trend }) => sum + (trend[at] ?? 0), own),
    ),
    subjects: undefined,
  };
}

/** A document's message, with the addresses, keys and schema that all documents give its type. */
export function messageOfType(message: Message, view: EventType, type: string): Message {
  const keys = view.consumers.flatMap(({ key }) => key ?? []);
  return {
    ...message,
    type,
    events: message.events?.filter((one) => one.type === type),
    addresses: view.addresses,
    bindings: {}, // those of one document need not apply to these addresses
    keys: [...new Map(keys.map((key) => [JSON.stringify(key), key])).values()],
    ...(view.imported && { data: view.imported.data, declaredBy: view.imported.name }),
  };
}

/** The first message with recent traffic, or else the first message. */
export function defaultMessage(
  messages: readonly Message[],
  traffic: Traffic | undefined,
): Message | undefined {
  const moved = messages.find((message) => (trafficOf(message, traffic)?.count ?? 0) > 0);
  return moved ?? messages[0];
}

/** The class of the most severe change, or undefined if there are no changes. */
export function mostSevereChangeClass(changes: readonly Change[]): Change["class"] | undefined {
  const order = ["breaking", "unclear", "compatible"] as const;
  return order.find((found) => changes.some((change) => change.class === found));
}

/** The message's changes, limited to one field if `path` is given. */
export function changesOf(
  message: Message,
  changes: Changes | undefined,
  path?: string,
): readonly Change[] {
  return (changes?.changes ?? []).filter(
    (change) =>
      change.about === message.type &&
      change.direction === message.direction &&
      (path === undefined || change.path === path),
  );
}

/** Case-insensitive search in type, event, topic, title and parties. */
export function findMessages(messages: readonly Message[], text: string): readonly Message[] {
  const wanted = text.trim().toLowerCase();
  if (wanted === "") return messages;
  return messages.filter(({ type, event, topic, title, parties }) =>
    [type, event, topic, title, ...parties].some((part) => part?.toLowerCase().includes(wanted)),
  );
}

/** Describes the state and trigger at which the chart publishes a message. */
export function describePublication(at: Message["publishedAt"][number]): string {
  const from = at.stateLabel ?? at.from;
  const event = at.eventLabel ?? at.event;
  return event === null ? `on entering ${from}` : `${triggerWords(event)} in ${from}`;
}

export function valueText(value: unknown): string {
  return typeof value === "string" ? value : JSON.stringify(value);
}
