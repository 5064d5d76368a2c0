import type { JsonObject } from "../kernel/json.ts";
import { partOf } from "../schemas/resolve-schema.ts";
import type { AsyncapiServer, BrokerEndpoint, DocumentOptions } from "./asyncapi-options.ts";
import { GENERATED } from "./generated-servers.ts";

type Action = BrokerEndpoint["action"];

/** Builds the channel, operation and message bindings for one protocol. */
interface ProtocolBindings {
  readonly protocols: readonly string[];
  readonly name: string;
  channel?(endpoint: BrokerEndpoint): JsonObject;
  operation?(endpoint: BrokerEndpoint): JsonObject;
  message?(): JsonObject;
}

/** The message key that keeps one subject's envelopes in order. It is the same on every broker that has such a key. */
const KEY = { type: "string", description: "The envelope's subject, which keeps its order." };
const SHARDING =
  "addresses[FNV-1a (32 bits) of the subject in UTF-8, modulo the number of addresses]";

/**
 * The bindings of each supported protocol. Each `bindingVersion` is the newest that the specification's own schemas
 * support.
 */
const PROTOCOLS: readonly ProtocolBindings[] = [
  {
    protocols: ["kafka", "kafka-secure"],
    name: "kafka",
    channel: ({ addresses: [topic = ""] }) => ({ topic, bindingVersion: "0.5.0" }),
    operation: ({ action, group }) => ({
      ...(action === "receive" && group ? { groupId: { type: "string", enum: [group] } } : {}),
      bindingVersion: "0.5.0",
    }),
    message: () => ({ key: KEY, bindingVersion: "0.5.0" }),
  },
  {
    protocols: ["amqp", "amqps"],
    name: "amqp",
    channel: (endpoint) => ({ ...amqpTarget(endpoint), bindingVersion: "0.3.0" }),
    operation: ({ action, routingKey }) => ({
      // `cc` has no parameters, so only a channel's address can state a key with placeholders.
      ...(routingKey === undefined || /\{(type|subject)\}/.test(routingKey)
        ? {}
        : { cc: [routingKey] }),
      ...(action === "receive" ? { ack: true } : { deliveryMode: 2 }),
      bindingVersion: "0.3.0",
    }),
    message: () => ({ contentEncoding: "utf-8", bindingVersion: "0.3.0" }),
  },
  // No standard bindings are generated for these two, because the standard has no fields for JetStream or Redis
  // Streams.
  { protocols: ["nats", "nats-secure"], name: "nats" },
  { protocols: ["redis", "rediss"], name: "redis" },
  {
    protocols: ["sqs"],
    name: "sqs",
    channel: ({ addresses: [name = ""] }) => ({ queue: sqsQueue(name), bindingVersion: "0.2.0" }),
  },
];

/** The key of a server protocol's bindings: `amqp` for `amqps`. */
export function bindingNameOf(protocol: string): string | undefined {
  return PROTOCOLS.find(({ protocols }) => protocols.includes(protocol.toLowerCase()))?.name;
}

/** The standard bindings of an endpoint's own channel and operations, each as `{ bindings }` or an empty object. */
export function endpointBindings(endpoint: BrokerEndpoint): {
  readonly channel: JsonObject;
  readonly operation: JsonObject;
} {
  const protocol = PROTOCOLS.find(({ name }) => name === endpoint.protocol);
  const named = (binding: JsonObject | undefined): JsonObject =>
    binding === undefined ? {} : { bindings: { [endpoint.protocol]: binding } };
  // The routing key is the channel's address, and `cc` would name further ones.
  const { routingKey: _routingKey, ...unrouted } = endpoint;
  return {
    channel: named(protocol?.channel?.(endpoint)),
    operation: named(protocol?.operation?.(unrouted)),
  };
}

/** The names of an endpoint's servers in a document. A declared server represents every broker of its protocol. */
export function serversOfEndpoint(document: JsonObject, endpoint: BrokerEndpoint): string[] {
  if (endpoint.server !== undefined) return [endpoint.server];
  return Object.entries(partOf(document.servers))
    .filter(([, server]) => partOf(server)[GENERATED] === undefined)
    .filter(([, server]) => bindingNameOf(String(partOf(server).protocol)) === endpoint.protocol)
    .map(([name]) => name);
}

/** The bindings for the servers' protocols; empty unless `withBindings` is set. */
export interface Bindings {
  channel(address: string | null, action?: Action): JsonObject;
  operation(action: Action, address: string | null): JsonObject;
  message(): JsonObject;
}

/** Bindings for a document's servers. Each method returns `{ bindings }`, or an empty object. */
export function bindingsFor(options: DocumentOptions): Bindings {
  const servers: readonly AsyncapiServer[] = Object.values(options.servers ?? {});
  const spoken = PROTOCOLS.filter(
    ({ protocols }) =>
      options.withBindings === true &&
      servers.some(({ protocol }) => protocols.includes(protocol.toLowerCase())),
  );
  const named = (of: (protocol: ProtocolBindings) => JsonObject | undefined): JsonObject => {
    const bindings = spoken.flatMap((protocol) => {
      const binding = of(protocol);
      return binding === undefined ? [] : [[protocol.name, binding] as const];
    });
    return bindings.length === 0 ? {} : { bindings: Object.fromEntries(bindings) };
  };
  const endpointsOf = ({ name }: ProtocolBindings, topic: string | null, action?: Action) =>
    (options.endpoints ?? []).filter(
      (each) =>
        each.protocol === name && each.topic === topic && each.action === (action ?? each.action),
    );
  return {
    channel: (address, action) =>
      named((protocol): JsonObject | undefined => {
        // Without a project's endpoints, only Kafka can be described, because its adapter uses the topic's own name by
        // default.
        if (options.endpoints === undefined && protocol.name === "kafka" && address !== null)
          return { topic: address, bindingVersion: "0.5.0" };
        const all = endpointsOf(protocol, address, action);
        return all[0] && { ...protocol.channel?.(all[0]), "x-endpoints": all.map(endpointObject) };
      }),
    operation: (action, address) =>
      named((protocol) => {
        const [endpoint] = endpointsOf(protocol, address, action);
        return endpoint && protocol.operation?.(endpoint);
      }),
    message: () => named((protocol) => protocol.message?.()),
  };
}

/**
 * An entry of `x-endpoints`. The consumer group is listed only for an intake, because a relay's consumers choose their
 * own group.
 */
function endpointObject({
  protocol: _protocol,
  topic: _topic,
  headers: _headers,
  group,
  ...names
}: BrokerEndpoint): JsonObject {
  return {
    ...names,
    ...(names.action === "receive" && group !== undefined ? { group } : {}),
    ...(names.addresses.length > 1 && names.feed === undefined ? { sharding: SHARDING } : {}),
  };
}

/**
 * The AMQP channel binding: an existing exchange, or queues behind the default exchange. The standard binding allows
 * only one queue name.
 */
function amqpTarget({ exchange, addresses, vhost }: BrokerEndpoint): JsonObject {
  if (exchange !== undefined)
    return { is: "routingKey", exchange: { name: exchange, ...(vhost && { vhost }) } };
  const [name = "", ...others] = addresses;
  const queue = { durable: true, exclusive: false, autoDelete: false, vhost: vhost ?? "/" };
  return { is: "queue", queue: { ...(others.length === 0 ? { name } : {}), ...queue } };
}

function sqsQueue(name: string): JsonObject {
  if (!name.endsWith(".fifo")) return { name, fifoQueue: false };
  return {
    name,
    fifoQueue: true,
    deduplicationScope: "messageGroup",
    fifoThroughputLimit: "perMessageGroupId",
  };
}
