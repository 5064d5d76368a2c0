import { groupBy } from "../kernel/group-by.ts";
import type { JsonObject, JsonValue } from "../kernel/json.ts";
import { escapePointerName, unescapePointerName } from "../kernel/json-pointer.ts";
import { flattened, listOf, partOf, resolved } from "../schemas/resolve-schema.ts";
import { withoutBrokerChannels } from "./broker-channels.ts";
import { DECLARED_BY, OBSERVED, PLAIN_JSON_OF, REPLY } from "./extensions.ts";
import { keyOfReference, ownPartOf } from "./generated-messages.ts";
import { GENERATED } from "./generated-servers.ts";
import { type MessageKey, messageKeysIn } from "./instance-keys.ts";
import { withTraits } from "./with-traits.ts";

const SCHEMAS = "#/components/schemas/";

/** A broker of a document. */
export interface OutlineServer {
  readonly name: string;
  readonly host: string;
  readonly protocol: string;
  readonly pathname: string | undefined;
  readonly description: string | undefined;
  /** The server's kind if Sagascope generated it: `http`, `broker` or `outbox`. */
  readonly generated: string | undefined;
}

/** A channel of a document. */
export interface OutlineChannel {
  readonly key: string;
  /** The channel's address; null if unknown. */
  readonly address: string | null;
  readonly description: string | undefined;
  readonly bindings: JsonObject;
  readonly messages: number;
  readonly directions: readonly ("receives" | "sends")[];
}

/** A message on one channel, in one direction. */
export interface OutlineMessage {
  /** Identifies the message within the document, and is its anchor on a page. */
  readonly key: string;
  readonly direction: "receives" | "sends";
  readonly channel: string;
  readonly topic: string | null;
  /** The envelope type, if the document specifies one; otherwise the message's name. */
  readonly type: string;
  readonly title: string;
  readonly summary: string;
  readonly contentType: string;
  /** The operations that carry the message. */
  readonly operations: readonly string[];
  /** The message's consumers or producers, from the tags of its operations. */
  readonly parties: readonly string[];
  readonly payload: JsonValue | undefined;
  readonly headers: JsonValue | undefined;
  /** The key of the data's schema in `components.schemas`, if there is one. */
  readonly dataSchema: string | undefined;
  readonly examples: readonly JsonValue[];
  /** Where and how the message is sent as plain JSON instead of as a CloudEvent, with one line per mapping. */
  readonly plainJson: string | undefined;
  readonly bindings: JsonObject;
  /** For each machine that receives the message, the field that selects the instance. */
  readonly keys?: readonly MessageKey[];
  /** For a request: the types of its replies. */
  readonly replies?: readonly string[];
  /** For a saga's request: the service that performs it. */
  readonly service?: string;
  /** For a request: the attributes that a reply must copy. */
  readonly copied?: readonly string[];
  /** The project that declares the data's schema, if the document takes it from the message's producer. */
  readonly declaredBy?: string;
  /** Set if only observed services send it. */
  readonly isObserved?: true;
}

/** A normalised view of a document, for pages, comparison and the map. */
export interface Outline {
  readonly asyncapi: string;
  readonly title: string;
  readonly version: string;
  readonly description: string | undefined;
  readonly servers: readonly OutlineServer[];
  readonly channels: readonly OutlineChannel[];
  readonly messages: readonly OutlineMessage[];
  readonly schemas: JsonObject;
}

interface OperationMessage {
  readonly direction: "receives" | "sends";
  readonly channel: string;
  readonly operation: string;
  readonly parties: readonly string[];
  readonly isObserved: boolean;
  /** The names of the messages in the operation's `reply`. */
  readonly replies: readonly string[];
  /** Key of the message within its channel. */
  readonly message: string;
  /** Keys of the operation's messages that may be plain JSON forms. */
  readonly siblings: readonly string[];
}

/**
 * Build the outline of a generated or imported AsyncAPI 3 document. Missing or malformed parts are skipped without an
 * error; validation is the validator's job. A project's message is listed once, on its topic, whichever brokers carry
 * it and in whichever form.
 */
export function outlineOf(given: JsonObject): Outline {
  const document = withoutBrokerChannels(given);
  const info = partOf(document.info);
  const components = partOf(document.components);
  const passages = operationMessages(document);
  const channels = partOf(document.channels);
  return {
    asyncapi: text(document.asyncapi) ?? "",
    title: text(info.title) ?? "",
    version: text(info.version) ?? "",
    description: text(info.description),
    servers: Object.entries(partOf(document.servers)).map(([name, source]) => {
      const server = partOf(resolved(document, source));
      return {
        name,
        host: text(server.host) ?? "",
        protocol: text(server.protocol) ?? "",
        pathname: text(server.pathname),
        description: text(server.description),
        generated: text(server[GENERATED]),
      };
    }),
    channels: Object.entries(channels).map(([key, source]) => {
      const channel = partOf(resolved(document, source));
      const own = passages.filter((passage) => passage.channel === key);
      return {
        key,
        address: text(channel.address) ?? null,
        description: text(channel.description),
        bindings: partOf(resolved(document, channel.bindings)),
        messages: Object.values(partOf(channel.messages)).filter(
          (message) => partOf(resolved(document, message))[PLAIN_JSON_OF] === undefined,
        ).length,
        directions: [...new Set(own.map(({ direction }) => direction))],
      };
    }),
    messages: messagesOf(document, passages),
    schemas: partOf(components.schemas),
  };
}

/** Each message of each operation. An operation without a `messages` list carries all messages of its channel. */
function operationMessages(document: JsonObject): OperationMessage[] {
  return Object.entries(partOf(document.operations)).flatMap(([name, source]) => {
    const operation = partOf(resolved(document, source));
    const channel = keyOf(operation.channel, "#/channels/");
    if (channel === undefined) return [];
    const all = partOf(partOf(resolved(document, partOf(document.channels)[channel])).messages);
    const listed = operation.messages;
    const messages = Array.isArray(listed)
      ? listed.flatMap(
          (each) => keyOf(each, `#/channels/${escapePointerName(channel)}/messages/`) ?? [],
        )
      : Object.keys(all);
    const parties = listOf(operation.tags).flatMap(
      (tag) => text(partOf(resolved(document, tag)).name) ?? [],
    );
    const direction = operation.action === "send" ? ("sends" as const) : ("receives" as const);
    const siblings = messages.filter((key) => /\.json(-\d+)?$/.test(key));
    const replies = listOf(partOf(resolved(document, operation.reply)).messages).flatMap(
      (link) => text(partOf(resolved(document, link)).name) ?? keyOfReference(link),
    );
    const isObserved = operation[OBSERVED] === true;
    const shared = { direction, channel, operation: name, parties, isObserved, replies, siblings };
    return messages.map((message) => ({ ...shared, message }));
  });
}

function messagesOf(document: JsonObject, passages: readonly OperationMessage[]): OutlineMessage[] {
  const groups = groupBy(passages, ({ direction, channel, message }) =>
    JSON.stringify([direction, channel, message]),
  );
  const found = [...groups.values()].flatMap((group) => {
    const message = messageOf(document, group);
    return message === undefined ? [] : [message];
  });
  const taken = new Set<string>();
  return found.map((message) => {
    const verbose = `${message.direction}.${message.channel}.${message.key}`;
    const key = taken.has(message.key) ? verbose : message.key;
    taken.add(key);
    return { ...message, key };
  });
}

function messageOf(
  document: JsonObject,
  group: readonly OperationMessage[],
): OutlineMessage | undefined {
  const [first] = group;
  if (first === undefined) return undefined;
  const channel = partOf(resolved(document, partOf(document.channels)[first.channel]));
  const source = resolved(document, partOf(channel.messages)[first.message]);
  const message = partOf(source);
  const payload = schemaOf(resolved(document, message.payload), message.payload);
  const envelope = flattened(document, payload);
  const type = constantOf(document, partOf(envelope.properties).type);
  const name = text(message.name) ?? first.message;
  if (message[PLAIN_JSON_OF] !== undefined) return undefined;
  const plain = first.siblings
    .map((key) => partOf(resolved(document, partOf(channel.messages)[key])))
    .filter((sibling) => sibling[PLAIN_JSON_OF] === (type ?? name));
  const { service, types, copy } = partOf(message[REPLY]);
  const texts = (values: JsonValue | undefined) => listOf(values).flatMap((one) => text(one) ?? []);
  const replies = [...new Set([...texts(types), ...group.flatMap((one) => one.replies)])];
  const keys = messageKeysIn(message).filter(({ topic }) => topic === channel.address);
  const declaredBy = text(message[DECLARED_BY]);
  const [ownData, data] = [ownPartOf(payload), envelope].map((one) => partOf(one.properties).data);
  return {
    key: first.message,
    direction: first.direction,
    channel: first.channel,
    topic: text(channel.address) ?? null,
    type: type ?? name,
    title: text(message.title) ?? name,
    summary: text(message.summary) ?? text(message.description) ?? "",
    contentType: text(message.contentType) ?? text(document.defaultContentType) ?? "",
    operations: group.map(({ operation }) => operation),
    parties: [...new Set(group.flatMap(({ parties }) => parties))],
    payload,
    headers: (message.traits === undefined ? message : withTraits(document, message)).headers,
    dataSchema: keyOf(data, SCHEMAS) ?? keyOf(ownData, SCHEMAS),
    examples: listOf(message.examples),
    plainJson:
      plain
        .map((one) => texts([one.summary ?? null, one.description ?? null]).join(" "))
        .join("\n") || undefined,
    bindings: partOf(resolved(document, message.bindings)),
    ...(first.direction === "receives" && keys.length > 0 && { keys }),
    ...(replies.length > 0 && { replies, copied: texts(copy) }),
    ...(typeof service === "string" && { service }),
    ...(declaredBy !== undefined && { declaredBy }),
    ...(group.every(({ isObserved }) => isObserved) && { isObserved: true }),
  };
}

/** Unwrap a payload, which is either a schema or a `{ schemaFormat, schema }` wrapper. */
function schemaOf(found: JsonValue | undefined, source: JsonValue | undefined) {
  const { schemaFormat, schema } = partOf(found);
  return schemaFormat === undefined ? source : schema;
}

function constantOf(document: JsonObject, schema: JsonValue | undefined): string | undefined {
  return text(flattened(document, schema).const);
}

/** The key that follows `prefix` in a `$ref`. */
function keyOf(source: JsonValue | undefined, prefix: string): string | undefined {
  const reference = text(partOf(source).$ref);
  if (reference?.startsWith(prefix) !== true) return undefined;
  const rest = reference.slice(prefix.length);
  return rest.includes("/") ? undefined : unescapePointerName(rest);
}

function text(value: JsonValue | undefined): string | undefined {
  return typeof value === "string" ? value : undefined;
}
