import type { JsonObject, JsonValue } from "../kernel/json.ts";
import { listOf, partOf } from "../schemas/resolve-schema.ts";
import type { AsyncapiServer } from "./asyncapi-options.ts";
import { ENDPOINT } from "./extensions.ts";
import { keyOfReference, mapObjects } from "./generated-messages.ts";
import { without } from "./with-traits.ts";

/**
 * The extension key that marks a server that the project did not declare; its value is the server's kind. Such a server
 * is not compared, because its address depends on the deployment.
 */
export const GENERATED = "x-sagascope-server";

/**
 * The server object for the console's HTTP endpoint. It has the address of a local stack, which the console replaces
 * with its own address.
 */
export function httpServer(topics: readonly string[]): AsyncapiServer {
  const paths = topics.map((topic) => `/api/events/${encodeURIComponent(topic)}`).join(", ");
  return {
    host: "localhost:4280",
    protocol: "http",
    pathname: "/api/events/",
    description: `POST CloudEvents to ${paths}, with an API token that has the scope ingest.`,
    security: [{ type: "http", scheme: "bearer" }],
    [GENERATED]: "http",
  };
}

/** The server for a topic that no broker carries. */
export const OUTBOX_SERVER: AsyncapiServer = {
  host: "database",
  protocol: "postgresql",
  description:
    "Sagascope's PostgreSQL outbox. Other services read its events through a relay or feed, and do not connect to it.",
  [GENERATED]: "outbox",
};

/** A broker that an intake or relay uses. */
export function brokerServer(protocol: string, host: string | undefined): AsyncapiServer {
  const address = host === undefined ? UNKNOWN_HOST : { host };
  return { ...address, protocol, [GENERATED]: "broker" };
}

const UNKNOWN_HOST = {
  host: "{host}",
  variables: { host: { description: "The broker's host and port in your deployment." } },
};

/** The document without the hosts taken from broker URLs. Used for its hash, and for readers who are not signed in. */
export function withoutBrokerHosts(document: JsonObject): JsonObject {
  return changeServers(document, "broker", UNKNOWN_HOST);
}

/** The document without the AWS accounts of queues on generated servers, which are as internal as those servers' hosts. */
export function withoutAccounts(document: JsonObject): JsonObject {
  const isGenerated = (name: JsonValue | undefined) =>
    partOf(partOf(document.servers)[String(name)])[GENERATED] !== undefined;
  const ofEndpoint = (entry: JsonValue) =>
    isGenerated(partOf(entry).server) ? without(partOf(entry), ["account"]) : entry;
  const channels = mapObjects(document.channels, (channel) => {
    const [endpoint, { sqs }] = [channel[ENDPOINT], partOf(channel.bindings)];
    if (endpoint !== undefined && listOf(channel.servers).map(keyOfReference).some(isGenerated))
      return { ...channel, [ENDPOINT]: without(partOf(endpoint), ["account"]) };
    const entries = listOf(partOf(sqs)["x-endpoints"]).map(ofEndpoint);
    if (entries.length === 0) return channel;
    const binding = { ...partOf(sqs), "x-endpoints": entries };
    return { ...channel, bindings: { ...partOf(channel.bindings), sqs: binding } };
  });
  return { ...document, channels };
}

/** The document with the console's own address as its HTTP server. */
export function withConsoleUrl(document: JsonObject, url: string): JsonObject {
  const { host, protocol } = new URL(url);
  return changeServers(document, "http", { host, protocol: protocol.slice(0, -1) });
}

function changeServers(document: JsonObject, kind: string, change: JsonObject): JsonObject {
  if (document.servers === undefined) return document;
  const servers = Object.entries(partOf(document.servers)).map(([name, server]) => [
    name,
    partOf(server)[GENERATED] === kind ? { ...partOf(server), ...change } : server,
  ]);
  return { ...document, servers: Object.fromEntries(servers) };
}
