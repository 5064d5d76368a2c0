// Reads and changes the messages of a document that Sagascope generated.

import { isJsonObject, type JsonObject, type JsonValue } from "../kernel/json.ts";
import { listOf, partOf, resolved } from "../schemas/resolve-schema.ts";
import { PLAIN_JSON_OF } from "./extensions.ts";
import { without } from "./with-traits.ts";

/** One section of a document's components. */
export function componentsOf(document: JsonObject, section: "messages" | "schemas"): JsonObject {
  return partOf(partOf(document.components)[section]);
}

/** The document with each entry of a section of its components changed. */
export function mapComponents(
  document: JsonObject,
  section: "messages" | "schemas",
  change: (object: JsonObject, key: string) => JsonObject,
): JsonObject {
  const components = partOf(document.components);
  if (!isJsonObject(components[section])) return document;
  return {
    ...document,
    components: { ...components, [section]: mapObjects(components[section], change) },
  };
}

/** An object with each of its values changed. */
export function mapObjects(
  objects: JsonValue | undefined,
  change: (object: JsonObject, key: string) => JsonObject,
): JsonObject {
  const entries = Object.entries(partOf(objects));
  return Object.fromEntries(
    entries.map(([key, one]) => [key, isJsonObject(one) ? change(one, key) : one]),
  );
}

/** The key that a reference ends with. Generated keys need no escaping. */
export function keyOfReference(link: JsonValue | undefined): string {
  return String(partOf(link).$ref).split("/").at(-1) ?? "";
}

/** The keys of the messages that the document's operations send, or receive. */
export function messageKeysOf(document: JsonObject, action: "send" | "receive"): Set<string> {
  const operations = Object.values(partOf(document.operations)).map((one) => partOf(one));
  return new Set(
    operations
      .flatMap((one) => (one.action === action ? listOf(one.messages) : []))
      .map(keyOfReference),
  );
}

/** The part of a CloudEvent's payload that follows the shared envelope, and describes its type and data. */
export function ownPartOf(payload: JsonValue | undefined): JsonObject {
  return partOf(listOf(partOf(payload).allOf)[1]);
}

/** The schema of a message's data, or a reference to it. */
export function dataOf(message: JsonObject): JsonObject {
  const { payload } = message;
  if (message[PLAIN_JSON_OF] === undefined)
    return partOf(partOf(ownPartOf(payload).properties).data);
  return partOf(listOf(partOf(payload).allOf)[0] ?? payload);
}

/** Whether a CloudEvent's payload is that of a request's command or reply. */
export function needsRequestId(payload: JsonValue | undefined): boolean {
  return listOf(ownPartOf(payload).required).includes("requestid");
}

/** The message with another schema for its data. As for a declared schema, data with required fields is required. */
export function withData(document: JsonObject, message: JsonObject, data: JsonObject): JsonObject {
  const payload = partOf(message.payload);
  if (message[PLAIN_JSON_OF] !== undefined) {
    const required = listOf(payload.allOf).slice(1);
    return {
      ...message,
      payload: required.length === 0 ? data : { ...payload, allOf: [data, ...required] },
    };
  }
  const [envelope = {}, , ...further] = listOf(payload.allOf);
  const own = ownPartOf(payload);
  const required = [
    ...(partOf(resolved(document, data)).required === undefined ? [] : ["data"]),
    ...listOf(own.required).filter((name) => name !== "data"),
  ];
  const changed = {
    ...without(own, ["required", "properties"]),
    ...(required.length > 0 && { required }),
    properties: { ...partOf(own.properties), data },
  };
  return { ...message, payload: { ...payload, allOf: [envelope, changed, ...further] } };
}

/** The CloudEvent message with these requirements after its own part, instead of any that it has. */
export function withRequirements(message: JsonObject, further: readonly JsonObject[]): JsonObject {
  const payload = partOf(message.payload);
  if (message[PLAIN_JSON_OF] !== undefined) return message;
  return {
    ...message,
    payload: { ...payload, allOf: [...listOf(payload.allOf).slice(0, 2), ...further] },
  };
}
