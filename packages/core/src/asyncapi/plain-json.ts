// The plain JSON form of a message: an event's data, with its attributes wherever an endpoint's mapping puts them.

import { canonicalJson } from "../kernel/canonical-json.ts";
import { groupBy } from "../kernel/group-by.ts";
import type { JsonObject, JsonValue } from "../kernel/json.ts";
import { allowingField } from "../schemas/allow-field.ts";
import { listOf, partOf } from "../schemas/resolve-schema.ts";
import type { BrokerEndpoint } from "./asyncapi-options.ts";
import { reference } from "./document-objects.ts";
import { ACCEPTS, ATTRIBUTES, INSTANCE_KEYS, PLAIN_JSON_OF } from "./extensions.ts";
import { componentsOf, ownPartOf } from "./generated-messages.ts";
import {
  describeKey,
  describeLocation,
  KEY_SCHEMA,
  type MessageKey,
  namesOf,
  requirementOf,
  sourceOf,
} from "./instance-keys.ts";
import { unusedName } from "./message-keys.ts";
import type { OutlineMessage } from "./outline.ts";
import { type Attribute, type Attributes, attributesOf, isPlainAt } from "./plain-attributes.ts";
import { titleOf } from "./schema-titles.ts";

/** A value that the message holds. */
interface Held {
  readonly location: string;
  readonly schema: JsonObject;
  readonly isRequired: boolean;
}

/**
 * Add the plain JSON forms of a CloudEvent message, if intakes receive or relays send it as plain JSON. Each mapping has
 * its own form, because it requires other fields.
 */
export function withPlainJson(
  document: JsonObject,
  message: OutlineMessage,
  endpoints: readonly BrokerEndpoint[],
): JsonObject {
  const action = message.direction === "sends" ? "send" : "receive";
  const carriers = endpoints.filter(
    (endpoint) =>
      isPlainAt(endpoint, message.payload) &&
      endpoint.action === action &&
      endpoint.topic === message.topic &&
      (endpoint.types?.includes(message.type) ?? true),
  );
  const forms = groupBy(carriers, (endpoint) => canonicalJson(attributesOf(endpoint)));
  return [...forms.values()].reduce((changed, same) => withForm(changed, message, same), document);
}

function withForm(
  document: JsonObject,
  message: OutlineMessage,
  carriers: readonly BrokerEndpoint[],
): JsonObject {
  const known = componentsOf(document, "messages");
  const key = unusedName(`${message.key}.json`, Object.keys(known));
  const inChannel = ["channels", message.channel, "messages", key];
  const described = changeAt(
    changeAt(document, ["components", "messages", key], () => formOf(document, message, carriers)),
    inChannel,
    () => reference(`components/messages/${key}`),
  );
  return message.operations.reduce(
    (changed, operation) =>
      changeAt(changed, ["operations", operation, "messages"], (listed) => [
        ...listOf(listed),
        reference(inChannel.join("/")),
      ]),
    described,
  );
}

function formOf(
  document: JsonObject,
  message: OutlineMessage,
  carriers: readonly BrokerEndpoint[],
): JsonObject {
  const { type } = message;
  const bindings = Object.fromEntries(
    Object.entries(message.bindings).filter(([name]) =>
      carriers.some(({ protocol }) => protocol === name),
    ),
  );
  const [attributes = {}] = carriers.map(attributesOf);
  const sameType = Object.values(componentsOf(document, "messages"))
    .map((one) => partOf(one))
    .filter(({ name }) => name === type);
  const accepts = sameType[0]?.[ACCEPTS];
  const keys = (message.keys ?? []).flatMap((key) => plainKey(key, attributes) ?? []);
  const held = heldValues(type, attributes, keys);
  const inBody = held.filter(({ location }) => sourceOf(location) === "payload");
  // The body holds the mapped fields, even if the data's schema forbids other fields.
  const data = inBody.reduce<JsonValue>(
    (schema, { location }) => allowingField(document, schema, namesOf(location)) ?? schema,
    partOf(ownPartOf(message.payload).properties).data ?? {},
  );
  const required = inBody
    .filter(({ isRequired }) => isRequired)
    .filter(({ location }) => namesOf(location).length > 0)
    .map(({ location, schema }) => requirementOf(document, namesOf(location), data, schema));
  const number = sameType.filter((one) => one[PLAIN_JSON_OF] !== undefined).length + 1;
  const title = `${titleOf(type)}Json${number === 1 ? "" : number}`;
  const sentences = [
    ...Object.entries(attributes).map(describeAttribute),
    ...keys.map(describeKey),
  ];
  return {
    name: type,
    title: `${type} as plain JSON`,
    summary: `The data alone, without a CloudEvents envelope, at ${carriers.map(placeOf).join(" and ")}.`,
    ...(sentences.length > 0 && { description: sentences.join(" ") }),
    contentType: "application/json",
    ...headersOf(held),
    payload: required.length === 0 ? data : { title, allOf: [data, ...required] },
    ...(Object.keys(bindings).length > 0 && { bindings }),
    [PLAIN_JSON_OF]: type,
    [ATTRIBUTES]: attributes,
    ...(keys.length > 0 && { [INSTANCE_KEYS]: keys }),
    ...(accepts !== undefined && { [ACCEPTS]: accepts }),
  };
}

/** A CloudEvent's key in a plain message; undefined if no part of the message holds it. */
function plainKey(key: MessageKey, attributes: Attributes): MessageKey | undefined {
  const { machine, topic, starts } = key;
  const [first, second] = [key.location, key.fallback ?? []].flat().flatMap((location) => {
    const [name = "", ...deeper] = namesOf(location);
    const inBody = { location: location.replace("#/data", "#") };
    const found: Attribute | undefined = name === "data" ? inBody : attributes[name];
    const isHeld = found?.location !== undefined && (name === "data" || deeper.length === 0);
    return isHeld ? [{ location: String(found.location), prefix: found.prefix }] : [];
  });
  if (first === undefined) return undefined;
  return {
    machine,
    topic,
    location: first.location,
    ...(first.prefix !== undefined && { prefix: first.prefix }),
    ...(second !== undefined && { fallback: second.location }),
    ...(second?.prefix !== undefined && { fallbackPrefix: second.prefix }),
    starts,
  };
}

/** One entry per location. `decodeJson` refuses a message that lacks a mapped attribute, except its correlation id. */
function heldValues(type: string, attributes: Attributes, keys: readonly MessageKey[]): Held[] {
  const ofKeys = keys
    .filter(({ fallback }) => fallback === undefined)
    .map(({ location }) => ({ location, schema: KEY_SCHEMA, isRequired: true }));
  const ofAttributes = Object.entries(attributes).flatMap(([name, { location, ...rest }]) => {
    if (location === undefined) return [];
    const description = `The event's ${name}.`;
    return {
      location,
      schema: { ...(name === "type" ? { type: "string", const: type } : KEY_SCHEMA), description },
      isRequired: name !== "correlationid" && rest.default !== type,
    };
  });
  const byLocation = groupBy([...ofKeys, ...ofAttributes], ({ location }) => location);
  return [...byLocation].map(([location, all]) => ({
    location,
    schema: Object.assign({}, ...all.map(({ schema }) => schema).toReversed()),
    isRequired: all.some(({ isRequired }) => isRequired),
  }));
}

function headersOf(held: readonly Held[]): JsonObject {
  const headers = held
    .filter(({ location }) => sourceOf(location) === "header")
    .map(({ location, ...rest }) => ({ name: namesOf(location).join("/"), ...rest }));
  if (headers.length === 0) return {};
  const required = headers.filter(({ isRequired }) => isRequired).map(({ name }) => name);
  const properties = headers.map(({ name, schema }) => [name, { ...schema, type: "string" }]);
  return {
    headers: {
      type: "object",
      ...(required.length > 0 && { required }),
      properties: Object.fromEntries(properties),
    },
  };
}

function describeAttribute([name, attribute]: readonly [string, Attribute]): string {
  const { location, prefix, default: fallback } = attribute;
  const source =
    location === undefined ? "computed by the application" : describeLocation(location, prefix);
  return `The event's ${name} is ${source}${fallback === undefined ? "" : `, or else '${fallback}'`}.`;
}

function placeOf({ protocol, exchange, routingKey, addresses }: BrokerEndpoint): string {
  if (exchange !== undefined) return `exchange '${exchange}' with routing key '${routingKey}'`;
  const kind = { kafka: "Kafka topic", nats: "NATS subject", redis: "Redis stream" };
  return `${protocol === "amqp" || protocol === "sqs" ? "queue" : kind[protocol]} '${addresses.join("', '")}'`;
}

function changeAt(
  object: JsonObject,
  [key = "", ...deeper]: readonly string[],
  change: (value: JsonValue | undefined) => JsonValue,
): JsonObject {
  const value = object[key];
  return {
    ...object,
    [key]: deeper.length === 0 ? change(value) : changeAt(partOf(value), deeper, change),
  };
}
