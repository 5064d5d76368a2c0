import type { JsonObject, JsonValue } from "../kernel/json.ts";
import { listOf, partOf } from "../schemas/resolve-schema.ts";
import type { Outline } from "./outline.ts";

/** Marks a project's document that describes servers, existing addresses and plain JSON. Earlier releases did not. */
export const FORMAT: JsonObject = { "x-sagascope-format": 2 };

/** Whether a document has the {@link FORMAT} mark. */
export function hasCurrentFormat(document: JsonObject): boolean {
  return document["x-sagascope-format"] === FORMAT["x-sagascope-format"];
}

/** The fields of an endpoint that both formats have. */
const SHARED_FIELDS = "action addresses group vhost stream consumers field".split(" ");

/**
 * Reduce two outlines of different formats to the information that both can express. The current format describes more
 * of an unchanged project, and that is not a change for its producers or consumers.
 */
export function inFormerFormat(
  former: Outline,
  current: Outline,
): { readonly former: Outline; readonly current: Outline } {
  const reduce = (outline: Outline): Outline => ({
    ...outline,
    servers: outline.servers.filter(
      ({ host, protocol }) => host !== "database" || protocol !== "postgresql",
    ),
    // These follow from the servers' protocols alone.
    messages: outline.messages.map((message) => ({ ...message, bindings: {} })),
    channels: outline.channels.map((channel) => {
      const described = former.channels.find(({ address }) => address === channel.address);
      const bindings = Object.entries(described?.bindings ?? {})
        .filter(([, binding]) => partOf(binding)["x-endpoints"] !== undefined)
        .map(([protocol]) => [protocol, formerEndpoints(protocol, channel.bindings[protocol])]);
      return { ...channel, bindings: Object.fromEntries(bindings) };
    }),
  });
  return { former: reduce(former), current: reduce(current) };
}

/** The former format left out relays to an exchange, and existing NATS addresses. */
function formerEndpoints(protocol: string, binding: JsonValue | undefined): JsonObject[] {
  return listOf(partOf(binding)["x-endpoints"])
    .map((endpoint) => partOf(endpoint))
    .filter(({ addresses }) => listOf(addresses).length > 0)
    .filter(({ consumers }) => protocol !== "nats" || consumers !== undefined)
    .map((endpoint) => {
      const shared = endpoint.action === "send" ? [...SHARED_FIELDS, "types"] : SHARED_FIELDS;
      return Object.fromEntries(Object.entries(endpoint).filter(([key]) => shared.includes(key)));
    });
}
