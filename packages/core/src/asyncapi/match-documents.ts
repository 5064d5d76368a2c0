// Which events an imported document's messages are. docs/how-to/asyncapi.md states these rules for users.

import { hasWildcard, isAddressField, matchesAddress } from "../brokers/address-pattern.ts";
import type { JsonObject } from "../kernel/json.ts";
import { partOf, resolved } from "../schemas/resolve-schema.ts";
import {
  type AddressedMessage,
  addressedMessagesOf,
  type UnaddressedMessage,
} from "./addressed-messages.ts";
import { withoutBrokerChannels } from "./broker-channels.ts";
import { type BrokerTopic, brokerTopicsOf } from "./broker-topics.ts";
import type { Passage } from "./document-record.ts";

type TopicType = Pick<Passage, "topic" | "type">;

/** A message of an imported document, with the events that it describes. */
export interface MatchedMessage
  extends Pick<AddressedMessage, "key" | "type" | "direction" | "address"> {
  /** Empty if it reaches no project's topic. */
  readonly events: readonly TopicType[];
  /** Set if its address has a wildcard, so that it may also describe types that nothing else names. */
  readonly isPattern: boolean;
  /** The positions of the projects' intakes and relays that carry it. */
  readonly carriers: readonly number[];
}

/** An external service, as its imported document describes it. */
export interface MatchedService {
  readonly name: string;
  readonly messages: readonly MatchedMessage[];
  /** The other messages, which cannot be matched. */
  readonly unaddressed: readonly UnaddressedMessage[];
  /** Its messages' events. A message without any has its own address and name. */
  readonly passages: readonly Passage[];
}

/** The event types that are known on each of the projects' topics. */
type KnownTypes = ReadonlyMap<string, ReadonlySet<string>>;

const PARAMETER = /\{[^{}]*\}/;

/**
 * Match imported documents to the intakes, relays and topics of the projects' generated documents. A wildcard in a
 * channel, or a channel without an exchange, matches only types that a project or another channel names.
 */
export function matchDocuments(
  imports: readonly { readonly name: string; readonly document: JsonObject }[],
  projects: readonly JsonObject[],
): MatchedService[] {
  const endpoints = projects.flatMap(brokerTopicsOf);
  const services = imports.map(({ name, document }) => {
    const all = addressedMessagesOf(document);
    return {
      name,
      messages: all.filter((message) => message.address !== null),
      unaddressed: all.filter((message) => message.address === null),
    };
  });
  const declared = declaredTypesOf(projects);
  const known = new Map([...declared].map(([topic, types]) => [topic, new Set(types)]));
  for (const message of services.flatMap(({ messages }) => messages))
    for (const { topic, type } of eventsOf(message, endpoints, declared, declared))
      known.get(topic)?.add(type);
  return services.map(({ name, messages, unaddressed }) => {
    const matched = messages.map((message): MatchedMessage => {
      const { key, type, direction, address, addresses } = message;
      const isPattern = addresses.some((one) => isOpen("amqp", one) || isOpen("nats", one));
      const events = eventsOf(message, endpoints, declared, known);
      const carriers = endpoints.flatMap((one, at) =>
        eventsOf(message, [one], declared, known).length > 0 ? at : [],
      );
      return { key, type, direction, address, events, isPattern, carriers };
    });
    const passages = matched.flatMap(({ direction, address, type, events }) =>
      (events.length > 0 ? events : [{ topic: address, type }]).map((one) => ({
        ...one,
        direction,
      })),
    );
    return { name, messages: matched, unaddressed, passages: distinct(passages) };
  });
}

/** The types that the projects' routes, charts and observers name. */
function declaredTypesOf(projects: readonly JsonObject[]): KnownTypes {
  const types = new Map<string, Set<string>>();
  for (const document of projects)
    for (const channel of Object.values(partOf(withoutBrokerChannels(document).channels))) {
      const { address, messages } = partOf(channel);
      if (typeof address !== "string") continue;
      const own = types.get(address) ?? new Set();
      types.set(address, own);
      for (const message of Object.values(partOf(messages)))
        own.add(String(partOf(resolved(document, message)).name));
    }
  return types;
}

function eventsOf(
  message: AddressedMessage,
  endpoints: readonly BrokerTopic[],
  declared: KnownTypes,
  known: KnownTypes,
): TopicType[] {
  const { address, type } = message;
  const events = endpoints.flatMap((endpoint) => {
    const { topic, direction } = endpoint;
    const candidates = known.get(topic) ?? new Set<string>();
    const types = message.addresses.flatMap((one) =>
      direction === "sends"
        ? typesAtIntake(endpoint, message, one, declared.get(topic), candidates)
        : typesAtRelay(endpoint, message, one, candidates),
    );
    return types.map((one) => ({ topic, type: one }));
  });
  const isTopic = declared.has(address) && !events.some(({ topic }) => topic === address);
  return distinct([...(isTopic ? [{ topic: address, type }] : []), ...events]);
}

/** An intake sees what a service sends to its address. Unless that is a queue, it also sees what others receive there. */
function typesAtIntake(
  intake: BrokerTopic,
  message: AddressedMessage,
  address: string,
  declared: ReadonlySet<string> | undefined,
  known: ReadonlySet<string>,
): string[] {
  const { protocol, exchange, names, types, typeField } = intake;
  const isQueue = protocol === "sqs" || (protocol === "amqp" && exchange === undefined);
  if ((isQueue && message.direction === "receives") || isElsewhere(intake, message)) return [];
  const keys = names.filter((name) => name !== exchange);
  const isRead = (key: string): boolean =>
    isQueue
      ? names.includes(key)
      : (message.isFanout && exchange !== undefined) ||
        keys.some((pattern) => matchesAddress(protocol, pattern, key));
  const isNamed = names.includes(address) && !isOpen(protocol, address);
  // `#` would otherwise claim the documents of every other exchange and broker.
  const isCertain = isNamed || exchange === undefined || exchange === message.exchange;
  if (!isNamed && message.isQueue) return [];
  const isTypeAddress = isAddressField(protocol, typeField) && !isQueue && address !== exchange;
  const fitting = (): string[] =>
    [...known].filter((type) => describes(protocol, address, type) && isRead(type));
  if (isTypeAddress && isOpen(protocol, address)) return fitting();
  if (!isNamed && !isRead(address)) return [];
  const type =
    types[0] ??
    (isTypeAddress ? address : message.constantAt(typeField)) ??
    declaredTypeOf(message.type, address, declared);
  // A fixed type is known whatever the channel, and so confirms nothing.
  return isCertain || (types.length === 0 && known.has(type)) ? [type] : [];
}

/** The declared type that a message's name or address stands for, as `OrderPlaced` does for `order.placed`; or else its name. */
function declaredTypeOf(
  name: string,
  address: string,
  declared: ReadonlySet<string> = new Set(),
): string {
  const lettersOf = (text: string): string => text.toLowerCase().replace(/[^\p{L}\p{N}]/gu, "");
  const alike = [...declared].filter((type) => lettersOf(type) === lettersOf(name));
  return (
    [name, address, ...(alike.length === 1 ? alike : [])].find((one) => declared.has(one)) ?? name
  );
}

function typesAtRelay(
  relay: BrokerTopic,
  message: AddressedMessage,
  address: string,
  known: ReadonlySet<string>,
): string[] {
  const { protocol, names, types } = relay;
  if (message.direction === "sends" || isElsewhere(relay, message)) return [];
  const isAt = (name: string, type: string): boolean => {
    const key = name.replaceAll("{type}", () => type);
    return key === address || describes(protocol, address, key);
  };
  const isCarried = (type: string): boolean => types.length === 0 || types.includes(type);
  const templates = names.filter((name) => name.includes("{type}"));
  const addressed = [...known].filter((type) => templates.some((name) => isAt(name, type)));
  const isOwn = names.some((name) => isAt(name, message.type));
  const isNamed = isOwn && (known.has(message.type) || addressed.length === 0);
  return (isNamed ? [message.type] : addressed).filter(isCarried);
}

function isElsewhere({ protocol, exchange }: BrokerTopic, message: AddressedMessage): boolean {
  if (message.exchange === undefined) return false;
  return protocol !== "amqp" || (exchange !== undefined && exchange !== message.exchange);
}

function isOpen(protocol: string, address: string): boolean {
  return PARAMETER.test(address) || hasWildcard(protocol, address);
}

/** Whether a channel's address, in which a parameter stands for one word, includes a key. */
function describes(protocol: string, address: string, key: string): boolean {
  const pattern = address
    .split(".")
    .map((word) => (PARAMETER.exec(word)?.[0] === word ? "*" : word))
    .join(".");
  return matchesAddress(protocol === "nats" ? protocol : "amqp", pattern, key);
}

function distinct<Item>(items: readonly Item[]): Item[] {
  return [...new Map(items.map((item) => [JSON.stringify(item), item])).values()];
}
