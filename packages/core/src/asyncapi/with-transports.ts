import type { JsonObject, JsonValue } from "../kernel/json.ts";
import { listOf, partOf } from "../schemas/resolve-schema.ts";
import type { BrokerEndpoint } from "./asyncapi-options.ts";
import { serversOfEndpoint } from "./bindings.ts";
import { withBrokerChannels } from "./broker-channels.ts";
import { FORMAT } from "./document-format.ts";
import { reference } from "./document-objects.ts";
import { ACCEPTS, PLAIN_JSON_OF } from "./extensions.ts";
import { componentsOf, keyOfReference, mapObjects } from "./generated-messages.ts";
import { httpServer, OUTBOX_SERVER } from "./generated-servers.ts";
import { unusedName } from "./message-keys.ts";
import { type OutlineChannel, type OutlineMessage, outlineOf } from "./outline.ts";

const POST = { http: { method: "POST", bindingVersion: "0.3.0" } };

/**
 * Add transport details to a project's document: each topic's servers, the plain JSON form of messages, and the
 * channels on brokers.
 */
export function withTransports(
  document: JsonObject,
  endpoints: readonly BrokerEndpoint[],
): JsonObject {
  const { channels, messages } = outlineOf(document);
  const plain = messages.reduce(
    (changed, message) => withPlainJson(changed, message, endpoints),
    document,
  );
  const { asyncapi, info, defaultContentType, servers: _given, ...rest } = plain;
  const head = { asyncapi, info, defaultContentType } as JsonObject;
  const { servers, namesOf } = planServers(document, channels, endpoints);
  const placed = channels.map((channel) => {
    const refs = namesOf(channel).map((name) => reference(`servers/${name}`));
    const object = partOf(partOf(plain.channels)[channel.key]);
    return [channel.key, refs.length === 0 ? object : { ...object, servers: refs }];
  });
  const operations = mapObjects(plain.operations, (operation) => {
    const { address } = channels.find(({ key }) => key === keyOfReference(operation.channel)) ?? {};
    if (operation.action !== "receive" || address === null) return operation;
    return { ...operation, bindings: { ...POST, ...partOf(operation.bindings) } };
  });
  const topics = { channels: Object.fromEntries(placed), operations };
  return withBrokerChannels({ ...head, servers, ...rest, ...topics, ...FORMAT }, endpoints);
}

/**
 * Decide which servers the document lists, and on which of them a topic has its own name as its address. A declared
 * server that no intake or relay uses applies to all topics.
 */
function planServers(
  document: JsonObject,
  channels: readonly OutlineChannel[],
  endpoints: readonly BrokerEndpoint[],
) {
  const given = partOf(document.servers);
  const topics = channels.filter(({ address }) => address !== null);
  const isInbound = ({ directions }: OutlineChannel) =>
    directions.includes("receives") || directions.length === 0;
  const isHttp = (name: string) => /^https?$/i.test(String(partOf(given[name]).protocol));
  const brokers = endpoints.flatMap((endpoint) => serversOfEndpoint(document, endpoint));
  const names = Object.keys(given);
  const [http, outbox] = [unusedName("http", names), unusedName("queue", names)];
  const inbound = names.some(isHttp) ? [] : topics.filter(isInbound);
  const namesOf = (channel: OutlineChannel): string[] => {
    if (channel.address === null) return [];
    const found = names.filter(
      (name) => !brokers.includes(name) && (!isHttp(name) || isInbound(channel)),
    );
    if (inbound.includes(channel)) return [http, ...found];
    return found.length === 0 ? [outbox] : found;
  };
  const servers: JsonObject = {
    ...(inbound.length > 0 && { [http]: httpServer(inbound.map(({ address }) => `${address}`)) }),
    ...given,
    ...(topics.some((each) => namesOf(each).includes(outbox)) && { [outbox]: OUTBOX_SERVER }),
  };
  return { servers, namesOf };
}

/**
 * Add a plain JSON variant beside a CloudEvent message, if an intake receives or a relay sends the event as plain JSON.
 */
function withPlainJson(
  document: JsonObject,
  message: OutlineMessage,
  endpoints: readonly BrokerEndpoint[],
): JsonObject {
  const action = message.direction === "sends" ? "send" : "receive";
  const carriers = endpoints.filter(
    (endpoint) =>
      endpoint.contentType === "application/json" &&
      endpoint.action === action &&
      endpoint.topic === message.topic &&
      (endpoint.types?.includes(message.type) ?? true),
  );
  if (carriers.length === 0) return document;
  const known = componentsOf(document, "messages");
  const key = unusedName(`${message.key}.json`, Object.keys(known));
  const accepts = Object.values(known)
    .map((one) => partOf(one))
    .find(({ name }) => name === message.type)?.[ACCEPTS];
  const [, own] = listOf(partOf(message.payload).allOf);
  const headers = [...new Set(carriers.flatMap((endpoint) => endpoint.headers ?? []))];
  const object: JsonObject = {
    name: message.type,
    title: `${message.type} as plain JSON`,
    summary: `The data alone, without a CloudEvents envelope, at ${carriers.map(placeOf).join(" and ")}.`,
    contentType: "application/json",
    ...(headers.length > 0 && {
      headers: {
        type: "object",
        properties: Object.fromEntries(headers.map((name) => [name, { type: "string" }])),
      },
    }),
    payload: partOf(partOf(own).properties).data ?? {},
    [PLAIN_JSON_OF]: message.type,
    ...(accepts !== undefined && { [ACCEPTS]: accepts }),
  };
  const inChannel = ["channels", message.channel, "messages", key];
  const described = changeAt(
    changeAt(document, ["components", "messages", key], () => object),
    inChannel,
    () => reference(`components/messages/${key}`),
  );
  return message.operations.reduce(
    (changed, operation) =>
      changeAt(changed, ["operations", operation, "messages"], (listed) => [
        ...listOf(listed),
        reference(inChannel.join("/")),
      ]),
    described,
  );
}

function placeOf({ protocol, exchange, routingKey, addresses }: BrokerEndpoint): string {
  if (exchange !== undefined) return `exchange '${exchange}' with routing key '${routingKey}'`;
  const kind = { kafka: "Kafka topic", nats: "NATS subject", redis: "Redis stream" };
  return `${protocol === "amqp" || protocol === "sqs" ? "queue" : kind[protocol]} '${addresses.join("', '")}'`;
}

function changeAt(
  object: JsonObject,
  [key = "", ...deeper]: readonly string[],
  change: (value: JsonValue | undefined) => JsonValue,
): JsonObject {
  const value = object[key];
  return {
    ...object,
    [key]: deeper.length === 0 ? change(value) : changeAt(partOf(value), deeper, change),
  };
}
