import type { JsonObject, JsonValue } from "../kernel/json.ts";
import { listOf, partOf } from "../schemas/resolve-schema.ts";
import type { Outline } from "./outline.ts";

/**
 * The format marker of project documents that describe servers, existing addresses and plain JSON messages. Documents
 * of earlier releases have neither the marker nor those descriptions.
 */
export const FORMAT: JsonObject = { "x-sagascope-format": 2 };

/** Whether a document has the {@link FORMAT} mark. */
export function hasCurrentFormat(document: JsonObject): boolean {
  return document["x-sagascope-format"] === FORMAT["x-sagascope-format"];
}

/** The endpoint fields that exist in both the former and the current document format. */
const SHARED_FIELDS = "action addresses group vhost stream consumers field".split(" ");

/**
 * Reduce two outlines of different formats to the information that both can express. The current format describes an
 * unchanged project in more detail, and that detail must not be reported as a change.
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
    // Ignore message bindings, which are derived from the servers' protocols alone.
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

/**
 * A binding's endpoints as the former format listed them: without relays to an exchange, and without existing NATS
 * addresses.
 */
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
