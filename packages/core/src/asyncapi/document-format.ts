import type { JsonObject, JsonValue } from "../kernel/json.ts";
import { listOf, partOf } from "../schemas/resolve-schema.ts";
import type { Contract, ContractChannel } from "./contract.ts";
import { PROSE } from "./document-change.ts";
import { PLAIN_JSON_OF } from "./outline.ts";
import { without } from "./with-traits.ts";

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
 * Reduce a contract to the information that `former`, a document of the former format, can express. The current format
 * describes an unchanged project in more detail and in other words, and that must not be reported as a change.
 */
export function inFormerFormat(contract: Contract, former: Contract): Contract {
  const reduce = (channel: ContractChannel): ContractChannel => {
    const described = [...former.channels.values()].find(
      ({ address }) => address === channel.address,
    );
    const own = partOf(channel.fields.bindings);
    const bindings = Object.entries(partOf(described?.fields.bindings))
      .filter(([, binding]) => partOf(binding)["x-endpoints"] !== undefined)
      .map(([protocol]) => [protocol, formerEndpoints(protocol, own[protocol])]);
    const fields = {
      ...without(channel.fields, ["servers", ...PROSE]),
      bindings: Object.fromEntries(bindings),
    };
    return { ...channel, servers: [], fields };
  };
  return {
    ...contract,
    fields: without(contract.fields, Object.keys(FORMAT)),
    servers: new Map(
      [...contract.servers].filter(
        ([, { host, protocol }]) => host !== "database" || protocol !== "postgresql",
      ),
    ),
    channels: new Map([...contract.channels].map(([at, channel]) => [at, reduce(channel)])),
    messages: contract.messages
      .filter(({ fields }) => fields[PLAIN_JSON_OF] === undefined)
      .map((message) => ({
        ...message,
        channel: reduce(message.channel),
        // The bindings of messages and operations are derived from the servers' protocols alone.
        fields: without(message.fields, ["bindings", ...PROSE]),
        operations: [],
      })),
  };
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
