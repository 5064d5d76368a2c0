import type { JsonObject } from "../kernel/json.ts";
import type { AsyncapiServer, AsyncapiVersion } from "./asyncapi-options.ts";
import { ASYNCAPI_VERSION } from "./asyncapi-options.ts";
import type { Bindings } from "./bindings.ts";
import { cloudEventSchema } from "./cloud-event-schema.ts";
import { embeddedSchema, schemaKey } from "./declared-schemas.ts";
import { ACCEPTS } from "./extensions.ts";
import type { Message } from "./message.ts";

/** Media type of a structured CloudEvent. */
const CONTENT_TYPE = "application/cloudevents+json";

/** The top-level fields common to every document. */
export function documentHead(
  info: JsonObject,
  version: AsyncapiVersion = ASYNCAPI_VERSION,
  servers: Readonly<Record<string, AsyncapiServer>> = {},
): JsonObject {
  return {
    asyncapi: version,
    info,
    defaultContentType: CONTENT_TYPE,
    ...(Object.keys(servers).length === 0 ? {} : { servers }),
  };
}

/** A channel object that references its messages by key. */
export function channelObject(
  channel: {
    readonly address: string | null;
    readonly description: string;
    readonly action?: "receive" | "send";
  },
  keys: readonly string[],
  bindings: Bindings,
): JsonObject {
  const { address, description } = channel;
  const messages = keys.map((key) => [key, reference(`components/messages/${key}`)]);
  return {
    address,
    description,
    messages: Object.fromEntries(messages),
    ...bindings.channel(address, channel.action),
  };
}

/** An operation on some messages of a channel. */
export function operationObject(
  action: "receive" | "send",
  channel: string,
  keys: readonly string[],
  more: JsonObject = {},
): JsonObject {
  return { action, ...channelMessages(channel, keys), ...more };
}

/** How an operation or its `reply` refers to messages of a channel. */
export function channelMessages(channel: string, keys: readonly string[]): JsonObject {
  return {
    channel: reference(`channels/${channel}`),
    messages: keys.map((key) => reference(`channels/${channel}/messages/${key}`)),
  };
}

/** The schemas and messages that channels refer to. */
export function componentsObject(
  messages: ReadonlyMap<string, Message>,
  bindings: Bindings,
): JsonObject {
  const declared = [...messages.values()].flatMap((message) => {
    const [key, schema] = [schemaKey(message.type), message.declared ?? message.accepted];
    return schema === undefined ? [] : [[key, embeddedSchema(schema, key)] as const];
  });
  return {
    schemas: { CloudEvent: cloudEventSchema(), ...Object.fromEntries(declared) },
    messages: Object.fromEntries(
      [...messages].map(([key, message]) => [key, messageObject(message, bindings)]),
    ),
  };
}

/** Optional, because the commands of earlier releases lack it. */
const DEADLINE = {
  type: "string",
  format: "date-time",
  description: "When this attempt times out. A service may drop a command that it receives later.",
};

const RESENT = {
  type: "string",
  const: "true",
  description:
    "Marks a further copy of an unanswered command. A service that has replied with a failure must repeat that reply.",
};

function messageObject(message: Message, bindings: Bindings): JsonObject {
  const { type, summary, declared, attributes = {} } = message;
  const required = [
    ...(declared?.required === undefined ? [] : ["data"]),
    ...Object.keys(attributes),
  ];
  const extensions = Object.entries(attributes).map(([name, description]) => [
    name,
    { type: "string", description },
  ]);
  if (message.hasDeadline) extensions.push(["deadline", DEADLINE]);
  if (message.canBeResent) extensions.push(["resent", RESENT]);
  const schema = reference(`components/schemas/${schemaKey(type)}`);
  const data = declared === undefined ? message.data : schema;
  return {
    name: type,
    title: type,
    summary,
    contentType: CONTENT_TYPE,
    payload: {
      allOf: [
        reference("components/schemas/CloudEvent"),
        {
          type: "object",
          ...(required.length === 0 ? {} : { required }),
          properties: {
            type: { type: "string", const: type },
            data,
            ...Object.fromEntries(extensions),
          },
        },
      ],
    },
    ...bindings.message(),
    ...(message.accepted !== undefined && { [ACCEPTS]: schema }),
  };
}

/** A `$ref` into the same document. */
export function reference(path: string): JsonObject {
  return { $ref: `#/${path}` };
}
