import type { JsonObject } from "../kernel/json.ts";
import { partOf } from "../schemas/resolve-schema.ts";
import type { BrokerEndpoint } from "./asyncapi-options.ts";
import { serversOfEndpoint } from "./bindings.ts";
import { withBrokerChannels } from "./broker-channels.ts";
import { FORMAT } from "./document-format.ts";
import { reference } from "./document-objects.ts";
import { keyOfReference, mapObjects } from "./generated-messages.ts";
import { httpServer, OUTBOX_SERVER } from "./generated-servers.ts";
import { unusedName } from "./message-keys.ts";
import { type OutlineChannel, outlineOf } from "./outline.ts";
import { withPlainJson } from "./plain-json.ts";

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
