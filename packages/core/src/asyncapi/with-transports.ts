import type { JsonObject, JsonValue } from "../kernel/json.ts";
import { listOf, partOf } from "../schemas/resolve-schema.ts";
import type { BrokerEndpoint } from "./asyncapi-options.ts";
import { bindingNameOf } from "./bindings.ts";
import { FORMAT } from "./document-format.ts";
import { reference } from "./document-objects.ts";
import { GENERATED, httpServer, OUTBOX_SERVER } from "./generated-servers.ts";
import { type OutlineChannel, type OutlineMessage, outlineOf, PLAIN_JSON_OF } from "./outline.ts";

/** Add transport details to a project's document: each channel's servers, and the plain JSON form of messages. */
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
  const { servers, namesOf } = planServers(partOf(document.servers), channels, endpoints);
  const placed = channels.map((channel) => {
    const refs = namesOf(channel).map((name) => reference(`servers/${name}`));
    const object = partOf(partOf(plain.channels)[channel.key]);
    return [channel.key, refs.length === 0 ? object : { ...object, servers: refs }];
  });
  return { ...head, servers, ...rest, channels: Object.fromEntries(placed), ...FORMAT };
}

/**
 * Decide which servers the document lists, and which channels use them. A declared server represents every broker of
 * its protocol; if no intake or relay uses that protocol, the server applies to all channels.
 */
function planServers(
  given: JsonObject,
  channels: readonly OutlineChannel[],
  endpoints: readonly BrokerEndpoint[],
) {
  const topics = channels.filter(({ address }) => address !== null);
  const isInbound = ({ directions }: OutlineChannel) =>
    directions.includes("receives") || directions.length === 0;
  const protocolOf = (name: string) => String(partOf(given[name]).protocol).toLowerCase();
  const isDeclared = (name: string) => partOf(given[name])[GENERATED] === undefined;
  const isHttp = (name: string) => /^https?$/.test(protocolOf(name));
  const serves = (name: string, channel: OutlineChannel): boolean => {
    const binding = bindingNameOf(protocolOf(name));
    const own = endpoints.filter((endpoint) =>
      isDeclared(name) ? endpoint.protocol === binding : endpoint.server === name,
    );
    if (own.length === 0) return !isHttp(name) || isInbound(channel);
    return own.some(({ topic }) => topic === channel.address);
  };
  const names = Object.keys(given);
  const [http, outbox] = [unusedName("http", names), unusedName("queue", names)];
  const inbound = names.some(isHttp) ? [] : topics.filter(isInbound);
  const namesOf = (channel: OutlineChannel): string[] => {
    if (channel.address === null) return [];
    const found = names.filter((name) => serves(name, channel));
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

/** The name, with a numeric suffix if it is taken. */
export function unusedName(name: string, taken: readonly string[], number = 1): string {
  const candidate = number === 1 ? name : `${name}-${number}`;
  return taken.includes(candidate) ? unusedName(name, taken, number + 1) : candidate;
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
  const known = Object.keys(partOf(partOf(document.components).messages));
  const key = unusedName(`${message.key}.json`, known);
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
