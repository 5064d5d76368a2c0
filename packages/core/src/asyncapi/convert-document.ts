import type { JsonObject, JsonValue } from "../kernel/json.ts";
import { followPointer, listOf, partOf, resolved } from "../schemas/resolve-schema.ts";
import { type Path, pointerOf } from "./document-path.ts";
import { inThread } from "./document-thread.ts";
import { isDisplayable } from "./self-contained.ts";
import { without } from "./with-traits.ts";

type Draft = Record<string, JsonValue | undefined>;

/** Whether a document is in a version that {@link convertDocument} reads. */
export function isVersionTwo({ asyncapi }: JsonObject): boolean {
  return typeof asyncapi === "string" && /^2\.[0-6]\.\d+$/.test(asyncapi);
}

/** Convert AsyncAPI 2.x to 3.0.0 with the official converter, after rewriting the forms that it converts wrongly. */
export async function convertDocument(source: JsonObject): Promise<JsonObject> {
  const document = structuredClone(source);
  moveSchemaFormats(document);
  const components = draft(document.components);
  const channels = draft(document.channels);
  draft(document).asyncapi = String(source.asyncapi).replace(/\d+$/, "0");
  // Give each message an id; otherwise the converter would call every unnamed message "subscribe.message".
  for (const [key, message] of Object.entries(draft(components.messages))) {
    draft(message).messageId ??= key;
  }
  // Inline referenced channels; otherwise the converter would use the component's name as the channel's address.
  for (const [address, channel] of Object.entries(channels)) {
    channels[address] = structuredClone(resolved(document, channel) ?? channel);
  }
  delete components.channels;
  for (const channel of children(document.channels)) {
    for (const parameter of children(channel.parameters)) prepareParameter(parameter, document);
    for (const operation of [channel.publish, channel.subscribe])
      prepareOperation(draft(operation), document);
  }
  for (const trait of children(components.operationTraits)) delete trait.operationId;
  for (const trait of children(components.messageTraits)) delete trait.messageId;
  for (const parameter of children(components.parameters)) prepareParameter(parameter, document);
  for (const [key, message] of Object.entries(draft(components.messages))) {
    if ("oneOf" in draft(message)) delete draft(components.messages)[key];
  }
  return JSON.parse(await inThread("convert", JSON.stringify(document)));
}

/**
 * A copy of a 2.x document without the payloads whose format is not JSON Schema. The validator would judge them as JSON
 * Schema, and hide the real mistake.
 */
export function withoutForeignPayloads(source: JsonObject): JsonObject {
  const document = structuredClone(source);
  for (const message of moveSchemaFormats(document)) {
    if (typeof message.schemaFormat !== "string" || isDisplayable(message.schemaFormat)) continue;
    delete message.schemaFormat;
    delete message.payload;
  }
  return document;
}

/**
 * What {@link convertDocument} drops from a 2.x document although it may matter to other services, by dotted path: the
 * schemas and extensions of parameters, and the `protocol` of a server whose URL has another scheme.
 */
export function unconvertedParts(source: JsonObject): JsonObject {
  const entries = (value: JsonValue | undefined) =>
    Object.entries(partOf(value)).map(
      ([key, one]) => [key, partOf(resolved(source, one))] as const,
    );
  const parameters = entries(source.channels).flatMap(([address, channel]) =>
    entries(channel.parameters).map(([name, parameter]) => {
      const { type = "string", ...schema } = partOf(resolved(source, parameter.schema));
      const dropped = {
        ...without(parameter, ["schema", "description", "location"]),
        ...without(schema, ["enum", "const", "default", "examples", "description"]),
        ...(type !== "string" && { type }),
      };
      return [`channels.${address}.parameters.${name}`, dropped] as const;
    }),
  );
  const servers = entries(source.servers).map(([name, { url, protocol = null }]) => {
    const [scheme, host] = String(url).split("://");
    return [
      `servers.${name}`,
      host === undefined || scheme === protocol ? {} : { scheme, protocol },
    ] as const;
  });
  const parts = [...parameters, ...servers];
  return Object.fromEntries(parts.filter(([, part]) => Object.keys(part).length > 0));
}

/**
 * Move each `schemaFormat` from the traits, where the converter overlooks it, to their messages, in place. In 2.x, a
 * trait overrides its message. Returns the messages.
 */
function moveSchemaFormats(document: JsonObject): Draft[] {
  const components = draft(document.components);
  const open = (value: JsonValue | undefined) => draft(resolved(document, value));
  const operations = [...children(document.channels), ...children(components.channels)].flatMap(
    ({ publish, subscribe }) => [draft(publish), draft(subscribe)],
  );
  const messages = [
    ...operations.map(({ message }) => message),
    ...Object.values(partOf(components.messages)),
  ]
    .map(open)
    .flatMap((message): Draft[] =>
      message.oneOf === undefined ? [message] : listOf(message.oneOf).map(open),
    );
  const traitsOf = (message: Draft) => listOf(message.traits).map(open);
  for (const message of messages) {
    const format = traitsOf(message).findLast((trait) => "schemaFormat" in trait)?.schemaFormat;
    if (format !== undefined) message.schemaFormat = format;
    if (message.payload === undefined) delete message.schemaFormat;
  }
  for (const trait of [...messages.flatMap(traitsOf), ...children(components.messageTraits)])
    delete trait.schemaFormat;
  return messages;
}

/**
 * Rename the binding that contains `path` to `x-<protocol>`, in place, keeping its content. AsyncAPI 2 does not
 * validate bindings, but AsyncAPI 3 rejects their older forms. Returns whether a binding was renamed.
 */
export function keepBindingAsExtension(document: JsonObject, path: Path): boolean {
  const isComponent = path[0] === "components" && path[1]?.endsWith("Bindings");
  const depth = isComponent ? 3 : path.indexOf("bindings", 2) + 1;
  const protocol = path[depth];
  if (
    depth === 0 ||
    protocol === undefined ||
    protocol.startsWith("x-") ||
    path[depth - 2] === "properties"
  )
    return false;
  const bindings = draft(followPointer(document, pointerOf(path.slice(0, depth))));
  if (!Object.hasOwn(bindings, protocol)) return false;
  bindings[`x-${protocol}`] = bindings[protocol];
  delete bindings[protocol];
  return true;
}

/** Inline a referenced `oneOf` of messages, because the converter recognises it only inline. */
function prepareOperation(operation: Draft, document: JsonObject): void {
  const { oneOf } = partOf(resolved(document, operation.message));
  if (oneOf !== undefined) operation.message = { oneOf };
}

/**
 * Adapt a parameter to AsyncAPI 3, where parameters are strings. Extensions are removed, because the converter turns
 * them into invalid keys.
 */
function prepareParameter(parameter: Draft, document: JsonObject): void {
  for (const key of Object.keys(parameter)) if (key.startsWith("x-")) delete parameter[key];
  if (parameter.schema === undefined) return;
  const schema = { ...partOf(resolved(document, parameter.schema)) };
  for (const key of ["enum", "examples"])
    if (key in schema) schema[key] = listOf(schema[key]).map(String);
  for (const key of ["const", "default"]) if (key in schema) schema[key] = String(schema[key]);
  parameter.schema = schema;
}

function draft(value: JsonValue | undefined): Draft {
  return partOf(value);
}

function children(value: JsonValue | undefined): Draft[] {
  return Object.values(partOf(value)).map(draft);
}
