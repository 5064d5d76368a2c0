import type { JsonObject, JsonValue } from "../kernel/json.ts";
import { listOf, partOf } from "../schemas/resolve-schema.ts";
import type { Contract, ContractChannel } from "./contract.ts";
import { PROSE } from "./document-change.ts";
import { ACCEPTS, INSTANCE_KEYS, PLAIN_JSON_OF, REPLY, SAGA_EVENT_OF } from "./extensions.ts";
import {
  dataOf,
  mapComponents,
  mapObjects,
  withData,
  withRequirements,
} from "./generated-messages.ts";
import { withoutTitles } from "./schema-titles.ts";
import { without } from "./with-traits.ts";

const MARK = "x-sagascope-format";

/**
 * The format marker of a project's document. Format 2 added servers, existing addresses and plain JSON messages. Format
 * 3 added channels on brokers, instance keys, titles and the data of a saga's events. Format 4 added the
 * brokers' further settings, feeds, and the attributes and instance keys of plain JSON messages.
 */
export const FORMAT: JsonObject = { [MARK]: 4 };

/** A document's format; 1 if it has no marker that this release knows. */
export function formatOf(document: JsonObject): 1 | 2 | 3 | 4 {
  const format = document[MARK];
  return format === 2 || format === 3 || format === 4 ? format : 1;
}

/** Whether a document has the {@link FORMAT} mark. */
export function hasCurrentFormat(document: JsonObject): boolean {
  return formatOf(document) === FORMAT[MARK];
}

/** The document with the marker of format 3, if it has a later one. */
export function markedAsThird(document: JsonObject): JsonObject {
  return hasCurrentFormat(document) ? { ...document, [MARK]: 3 } : document;
}

/**
 * Reduce a document without broker channels to what format 2 said about the same project, so that the further detail
 * is not reported as a change. That format described a published message with its consumer's schema.
 */
export function inSecondFormat(document: JsonObject): JsonObject {
  const shared = withConsumerSchemas(document);
  if (formatOf(document) === 1) return shared;
  const operations = mapObjects(shared.operations, withoutAddressBindings);
  if (formatOf(document) === 2) return { ...withoutTitles(shared), operations };
  const plain = mapComponents(withoutTitles(shared), "messages", (message) => {
    const isSagaEvent = dataOf(message)[SAGA_EVENT_OF] !== undefined;
    const untyped = isSagaEvent ? withData(shared, message, { type: "object" }) : message;
    const added = ["description", "correlationId", INSTANCE_KEYS, REPLY];
    return without(withRequirements(untyped, []), added);
  });
  return { ...plain, operations, [MARK]: 2 };
}

function withConsumerSchemas(document: JsonObject): JsonObject {
  return mapComponents(document, "messages", (message) =>
    message[ACCEPTS] === undefined
      ? message
      : withData(document, without(message, [ACCEPTS]), partOf(message[ACCEPTS])),
  );
}

/** The formats differ in the HTTP method and in `cc`, which repeats a routing key of the channel's bindings. */
function withoutAddressBindings(operation: JsonObject): JsonObject {
  const bindings = mapObjects(without(partOf(operation.bindings), ["http"]), (binding) =>
    without(binding, ["cc"]),
  );
  return { ...operation, bindings };
}

/** The endpoint fields that exist in every format. */
const SHARED_FIELDS = "action addresses group vhost stream consumers field".split(" ");

/**
 * Reduce a contract to the information that `former`, a document of format 1, can express. Format 2
 * describes an unchanged project in more detail and in other words, and that must not be reported as a change.
 */
export function inFirstFormat(contract: Contract, former: Contract): Contract {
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
 * A binding's endpoints as format 1 listed them: without relays to an exchange, and without existing NATS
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
