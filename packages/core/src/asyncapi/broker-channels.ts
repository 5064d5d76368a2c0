import type { JsonObject, JsonValue } from "../kernel/json.ts";
import { listOf, partOf } from "../schemas/resolve-schema.ts";
import type { BrokerEndpoint } from "./asyncapi-options.ts";
import { endpointBindings, serversOfEndpoint } from "./bindings.ts";
import { addressTemplateOf } from "./broker-address-template.ts";
import { channelMessages, reference } from "./document-objects.ts";
import { ENDPOINT } from "./extensions.ts";
import { componentsOf, keyOfReference, mapObjects } from "./generated-messages.ts";
import { unusedName } from "./message-keys.ts";
import { isFormAt } from "./plain-attributes.ts";
import { without } from "./with-traits.ts";

type Entry = readonly [key: string, object: JsonObject];

/** What a client needs of an endpoint, and the standard bindings have no field for. */
const SETTINGS = [
  "stream",
  "consumers",
  "domain",
  "database",
  "field",
  "account",
  "region",
  "messageGroup",
  "attributes",
  "encoding",
] as const;

/**
 * Add a channel with the real address for each intake, relay and feed, and repeat its topic's operations on it. A channel has
 * one address for all its servers, so the topic's own channel cannot describe a broker.
 */
export function withBrokerChannels(
  document: JsonObject,
  endpoints: readonly BrokerEndpoint[],
): JsonObject {
  const topics = entriesOf(document.channels).filter(([, one]) => one[ENDPOINT] === undefined);
  const added = topics.reduce(
    (outer, topic) =>
      endpoints
        .filter((endpoint) => endpoint.topic === topic[1].address)
        .reduce((inner, endpoint) => withBrokerChannel(inner, topic, endpoint), outer),
    document,
  );
  return { ...added, operations: mapObjects(added.operations, (one) => withReply(added, one)) };
}

/** The inverse of {@link withBrokerChannels}, which moves each broker's server to its topic's channel. */
export function withoutBrokerChannels(document: JsonObject): JsonObject {
  const all = entriesOf(document.channels);
  const brokers = new Map(all.filter(([, channel]) => channel[ENDPOINT] !== undefined));
  if (brokers.size === 0) return document;
  const topics = all
    .filter(([key]) => !brokers.has(key))
    .map(([key, channel]) => {
      const own = [...brokers.values()].filter((one) => partOf(one[ENDPOINT]).channel === key);
      const servers = [channel, ...own].flatMap((one) => listOf(one.servers));
      return [key, own.length === 0 ? channel : { ...channel, servers }];
    });
  const operations = entriesOf(document.operations).filter(
    ([, { channel }]) => !brokers.has(keyOfReference(channel)),
  );
  return {
    ...document,
    channels: Object.fromEntries(topics),
    operations: Object.fromEntries(operations),
  };
}

function withBrokerChannel(
  document: JsonObject,
  [topicKey, topic]: Entry,
  endpoint: BrokerEndpoint,
): JsonObject {
  const all = entriesOf(document.operations).filter(
    ([, { channel }]) => keyOfReference(channel) === topicKey,
  );
  const matching = all.filter(([, { action }]) => action === endpoint.action);
  const isIn = (operations: readonly Entry[], key: string) =>
    operations.some(([, one]) => keysIn(one).includes(key));
  const messages = componentsOf(document, "messages");
  const keys = Object.keys(partOf(topic.messages))
    .filter((key) => isIn(matching, key) || !isIn(all, key))
    .filter((key) => carries(endpoint, partOf(messages[key])));
  const isUsed = endpoint.encoding === "custom" ? matching.length > 0 : keys.length > 0;
  if (all.length > 0 && !isUsed) return document;

  const channels = partOf(document.channels);
  const key = unusedName(`${topicKey}.${endpoint.protocol}`, Object.keys(channels));
  const bindings = endpointBindings(endpoint);
  const operations = { ...partOf(document.operations) };
  for (const [name, operation] of matching) {
    const carried = keysIn(operation).filter((one) => keys.includes(one));
    if (carried.length === 0) continue;
    operations[unusedName(`${name}${key.slice(topicKey.length)}`, Object.keys(operations))] = {
      ...without(operation, ["bindings"]),
      ...channelMessages(key, carried),
      ...bindings.operation,
    };
  }
  const types = keys.map((one) => String(partOf(messages[one]).name));
  const names = SETTINGS.map((name) => [name, endpoint[name]]);
  const channel: JsonObject = {
    ...addressTemplateOf(endpoint, types),
    description: describeEndpoint(endpoint),
    servers: serversOfEndpoint(document, endpoint).map((name) => reference(`servers/${name}`)),
    messages: Object.fromEntries(keys.map((one) => [one, reference(`components/messages/${one}`)])),
    ...bindings.channel,
    [ENDPOINT]: {
      channel: topicKey,
      action: endpoint.action,
      ...Object.fromEntries(names.filter(([, value]) => value !== undefined)),
    },
  };
  return { ...document, channels: { ...channels, [key]: channel }, operations };
}

/** Whether a message passes through an endpoint in this form. The form of a custom encoding is unknown. */
function carries(endpoint: BrokerEndpoint, message: JsonObject): boolean {
  return (
    endpoint.encoding === undefined &&
    isFormAt(endpoint, message) &&
    (endpoint.types?.includes(String(message.name)) ?? true)
  );
}

function describeEndpoint(endpoint: BrokerEndpoint): string {
  const { action, topic, stream, field, encoding, protocol, addresses } = endpoint;
  const isIntake = action === "receive";
  return [
    isIntake
      ? `Messages sent here enter the topic '${topic}'.`
      : `The topic '${topic}' is relayed here.`,
    stream !== undefined && `They are stored in the JetStream stream '${stream}'.`,
    protocol === "nats" && addresses[0] === ">" && "Use any subject of that stream.",
    field !== undefined && `The entry's field '${field}' holds the event.`,
    protocol === "kafka" && "Records are keyed by subject, and partitioned as by the Java client.",
    protocol === "sqs" &&
      isIntake &&
      addresses[0]?.endsWith(".fifo") &&
      "Give each message its own MessageDeduplicationId.",
    describeGroup(endpoint.messageGroup),
    encoding === "custom" && "The application's own code defines the messages' format.",
  ]
    .filter(Boolean)
    .join(" ");
}

/** A sentence about an endpoint's `messageGroup`, if it has one. */
export function describeGroup(messageGroup: JsonValue | undefined): string | undefined {
  if (messageGroup === undefined) return undefined;
  return messageGroup === "subject"
    ? "The MessageGroupId is the subject, or its SHA-256 in hex unless it is 1 to 128 visible ASCII characters."
    : "The MessageGroupId is the subject's SHA-256 in hex.";
}

/** A command on a broker gets its reply on a broker too, preferably the same. Otherwise the reply stays on its topic. */
function withReply(document: JsonObject, operation: JsonObject): JsonObject {
  const own = partOf(partOf(document.channels)[keyOfReference(operation.channel)]);
  if (own[ENDPOINT] === undefined || operation.reply === undefined) return operation;
  const reply = partOf(operation.reply);
  const keys = keysIn(reply);
  const intakes = entriesOf(document.channels).filter(([, channel]) => {
    const { channel: topic, action } = partOf(channel[ENDPOINT]);
    const hasAll = keys.every((key) => Object.hasOwn(partOf(channel.messages), key));
    return topic === keyOfReference(reply.channel) && action === "receive" && hasAll;
  });
  const isBeside = ([, { servers }]: Entry) =>
    JSON.stringify(servers) === JSON.stringify(own.servers);
  const [key] = intakes.find(isBeside) ?? intakes[0] ?? [];
  return key === undefined ? operation : { ...operation, reply: channelMessages(key, keys) };
}

function keysIn({ messages }: JsonObject): string[] {
  return listOf(messages).map(keyOfReference);
}

function entriesOf(objects: JsonValue | undefined): Entry[] {
  return Object.entries(partOf(objects)).map(([key, one]) => [key, partOf(one)]);
}
