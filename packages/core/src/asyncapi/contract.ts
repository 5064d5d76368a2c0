import { isJsonObject, type JsonObject, type JsonValue } from "../kernel/json.ts";
import { escapePointerName } from "../kernel/json-pointer.ts";
import { findTarget, flattened, listOf, partOf, resolved } from "../schemas/resolve-schema.ts";
import { pathOf, pointerOf } from "./document-path.ts";
import { referencesIn } from "./document-references.ts";
import { ACCEPTS, INSTANCE_KEYS, PLAIN_JSON_OF, REPLY } from "./extensions.ts";
import { withData } from "./generated-messages.ts";
import { GENERATED } from "./generated-servers.ts";
import { type MessageKey, messageKeysIn } from "./instance-keys.ts";
import { without, withTraits } from "./with-traits.ts";

/**
 * A document, arranged for comparison. Unlike an outline it skips nothing: whatever is not given a meaning here stays in
 * the `fields` of its object, or is listed in `unused`. Only generated servers are left out, because their addresses
 * depend on the deployment, and channel bindings already show a change of broker.
 */
export interface Contract {
  readonly fields: JsonObject;
  readonly info: JsonObject;
  readonly servers: ReadonlyMap<string, JsonObject>;
  /** The channels by pointer. */
  readonly channels: ReadonlyMap<string, ContractChannel>;
  readonly messages: readonly ContractMessage[];
  /** Operations, the messages of channels, components and schema definitions, by pointer. */
  readonly parts: ReadonlyMap<string, JsonValue>;
  /** The pointers of the channels and parts that comparing `messages` does not cover. */
  readonly unused: readonly string[];
  /** The references whose target is not in the document. */
  readonly unresolved: ReadonlySet<string>;
}

export interface ContractChannel {
  readonly pointer: string;
  readonly address: string | null;
  /** The names of the servers that it is available on. */
  readonly servers: readonly string[];
  readonly fields: JsonObject;
}

/** A message on one channel, in one direction. */
export interface ContractMessage {
  readonly key: string;
  /** The envelope type, the message's name, or else its key. */
  readonly type: string;
  /** Whether `type` is more than the key. */
  readonly isNamed: boolean;
  readonly direction: "receives" | "sends";
  readonly channel: ContractChannel;
  readonly fields: JsonObject;
  /** What selects the instance, for a received message. */
  readonly keys: readonly MessageKey[];
  readonly operations: ContractOperation[];
}

/** An operation that carries a message, or whose reply does. */
export interface ContractOperation {
  readonly key: string;
  /** For a reply: the topic and types of the request. */
  readonly replyTo: string | undefined;
  readonly fields: JsonObject;
}

interface Building {
  readonly document: JsonObject;
  readonly channels: Map<string, ContractChannel>;
  readonly messages: Map<string, ContractMessage>;
  readonly parts: Map<string, JsonValue>;
  readonly used: Set<string>;
}

const SECTIONS = ["servers", "channels", "operations", "components"];
const NO_CHANNEL: ContractChannel = { pointer: "", address: null, servers: [], fields: {} };

/** Arrange an AsyncAPI 3 document, valid or not, for comparison. */
export function contractOf(document: JsonObject): Contract {
  const state: Building = {
    document,
    channels: new Map(),
    messages: new Map(),
    parts: new Map(),
    used: new Set(),
  };
  for (const key of Object.keys(partOf(document.channels)))
    findChannel({ $ref: pointerOf(["channels", key]) }, state);
  for (const [key, source] of Object.entries(partOf(document.operations)))
    addOperation(key, withTraits(document, source), state);
  const { definitions, unused, unresolved } = referencesIn(document);
  const { channels, messages, parts, used } = state;
  const servers = Object.entries(partOf(document.servers))
    .map(([name, source]) => [name, withTraits(document, source)] as const)
    .filter(([, server]) => server[GENERATED] === undefined);
  return {
    fields: without(document, ["info", ...SECTIONS.filter((key) => isJsonObject(document[key]))]),
    info: withTraits(document, document.info),
    servers: new Map(servers),
    channels,
    messages: [...messages.values()],
    parts: new Map([...definitions, ...parts]),
    unused: [...channels.keys(), ...parts.keys()].filter((at) => !used.has(at)).concat(unused),
    unresolved,
  };
}

function findChannel(link: JsonValue | undefined, state: Building): ContractChannel | undefined {
  const { document, channels, parts } = state;
  const { $ref } = partOf(link);
  const source = typeof $ref === "string" ? findTarget(document, $ref) : undefined;
  if (source === undefined) return undefined;
  const pointer = pointerOf(pathOf(String($ref)));
  if (channels.has(pointer)) return channels.get(pointer);
  const object = withTraits(document, source);
  const { address = null, messages = {}, servers = [] } = object;
  for (const [key, message] of Object.entries(partOf(messages)))
    parts.set(`${pointer}/messages/${escapePointerName(key)}`, message);
  const all = Object.keys(partOf(document.servers));
  const listed = listOf(servers).map((server) =>
    all.find((name) => partOf(server).$ref === pointerOf(["servers", name])),
  );
  const read = [
    ...(address === null || typeof address === "string" ? ["address"] : []),
    ...(isJsonObject(messages) ? ["messages"] : []),
    ...(Array.isArray(servers) && !listed.includes(undefined) ? ["servers"] : []),
  ];
  const channel = {
    pointer,
    address: typeof address === "string" ? address : null,
    servers: all.filter((name) => listed.length === 0 || listed.includes(name)),
    fields: without(object, read),
  };
  channels.set(pointer, channel);
  return channel;
}

function addOperation(key: string, operation: JsonObject, state: Building): void {
  const pointer = pointerOf(["operations", key]);
  const channel = findChannel(operation.channel, state);
  // The channel is compared on its own.
  state.parts.set(pointer, channel ? { ...operation, channel: channel.address } : operation);
  const { action } = operation;
  if (channel === undefined || (action !== "send" && action !== "receive")) return;
  const requests = addMessages(operation, channel, action === "send" ? "sends" : "receives", state);
  if (requests.length === 0) return;
  state.used.add(pointer);

  const reply = withTraits(state.document, operation.reply);
  const back = reply.channel === undefined ? NO_CHANNEL : findChannel(reply.channel, state);
  const way = action === "send" ? "receives" : "sends";
  const replies = back === undefined ? [] : addMessages(reply, back, way, state);
  const read = ["action", "channel", "messages", ...(replies.length > 0 ? ["reply"] : [])];
  const own = { key, replyTo: undefined, fields: without(operation, read) };
  for (const { operations } of requests) operations.push(own);
  const replyTo = JSON.stringify([channel.address, requests.map(({ type }) => type).sort()]);
  const fields = without(reply, ["channel", "messages"]);
  for (const { operations } of replies) operations.push({ key, replyTo, fields });
}

/** The messages of an operation or reply. Without a `messages` list, it carries all those of its channel. */
function addMessages(
  { messages: listed }: JsonObject,
  channel: ContractChannel,
  direction: ContractMessage["direction"],
  { document, messages, parts, used }: Building,
): ContractMessage[] {
  const prefix = `${channel.pointer}/messages/`;
  const links =
    listed === undefined
      ? [...parts].filter(([pointer]) => pointer.startsWith(prefix))
      : listOf(listed).map((link, at) => {
          const { $ref } = partOf(link);
          const isLocal = typeof $ref === "string" && $ref.startsWith("#");
          return [isLocal ? pointerOf(pathOf($ref)) : `#/${at}`, link] as const;
        });
  return links.map(([pointer, source]) => {
    used.add(pointer).add(channel.pointer);
    const id = JSON.stringify([direction, channel.pointer, parts.has(pointer) ? pointer : source]);
    const message = messages.get(id) ?? {
      ...describeMessage(document, pathOf(pointer).at(-1) ?? "", source, direction),
      direction,
      channel,
      operations: [],
    };
    messages.set(id, message);
    return message;
  });
}

function describeMessage(
  document: JsonObject,
  key: string,
  source: JsonValue,
  direction: ContractMessage["direction"],
) {
  const given = withTraits(document, source);
  const isReceived = direction === "receives";
  const accepts = isReceived ? given[ACCEPTS] : undefined;
  const seen = accepts === undefined ? given : withData(document, given, partOf(accepts));
  // The replies are compared as messages.
  const object = without(seen, [ACCEPTS, INSTANCE_KEYS, REPLY]);
  const { schemaFormat, schema } = partOf(resolved(document, object.payload));
  const envelope = flattened(document, schemaFormat === undefined ? object.payload : schema);
  const plainOf = object[PLAIN_JSON_OF];
  const name = [
    typeof plainOf === "string" ? `${plainOf} as plain JSON` : undefined,
    flattened(document, partOf(envelope.properties).type).const,
    object.name,
  ].find((each) => typeof each === "string");
  const keys = isReceived ? messageKeysIn(given) : [];
  const fields: JsonObject = { contentType: document.defaultContentType ?? "", ...object };
  return { key, type: name ?? key, isNamed: name !== undefined, fields, keys };
}
