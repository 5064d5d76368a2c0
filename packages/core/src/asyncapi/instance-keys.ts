import type { JsonObject, JsonValue } from "../kernel/json.ts";
import { pointerNames } from "../kernel/json-pointer.ts";
import { flattened, listOf, partOf } from "../schemas/resolve-schema.ts";
import { INSTANCE_KEYS } from "./extensions.ts";
import { dataOf, withRequirements } from "./generated-messages.ts";

const IN_PAYLOAD = "$message.payload#";
const INDEX = /^[1-9]?\d$/;

/** The schema of a field that selects the instance. */
export const KEY_SCHEMA = { type: ["string", "number"], description: "Selects the instance." };

/** How one machine finds the instance for a message. */
export type MessageKey = {
  readonly machine: string;
  readonly topic: string;
  /** The field, as an AsyncAPI runtime expression: `$message.payload#/data/orderId`. */
  readonly location: string;
  /** In a plain JSON message: the text that is put before the field's value. */
  readonly prefix?: string;
  /** The field that is used if a message lacks the first. */
  readonly fallback?: string;
  readonly fallbackPrefix?: string;
  /** Whether the message may create the instance. */
  readonly starts: boolean;
};

/** The runtime expression for a `keyFrom`, which is a JSON Pointer or the name of an attribute. */
export function locationOf(keyFrom: string): string {
  return `${IN_PAYLOAD}${keyFrom.startsWith("/") ? "" : "/"}${keyFrom}`;
}

/** The field of a location, for people: `data.orderId`. */
export function fieldOf(location: string): string {
  return namesOf(location).join(".");
}

/** The instance keys that a message declares. An imported document may have anything under this extension. */
export function messageKeysIn(message: JsonObject): MessageKey[] {
  return listOf(message[INSTANCE_KEYS]).flatMap((entry): MessageKey[] => {
    const { machine, topic, location, prefix, fallback, fallbackPrefix, starts } = partOf(entry);
    if (typeof machine !== "string" || typeof topic !== "string" || typeof location !== "string")
      return [];
    const optional = {
      ...(typeof prefix === "string" && { prefix }),
      ...(typeof fallback === "string" && { fallback }),
      ...(typeof fallbackPrefix === "string" && { fallbackPrefix }),
    };
    return [{ machine, topic, location, ...optional, starts: starts === true }];
  });
}

/** A sentence that says which field selects the instance. */
export function describeKey(key: MessageKey): string {
  const { machine, location, prefix, fallback, fallbackPrefix } = key;
  const otherwise = fallback && `, or else ${describeLocation(fallback, fallbackPrefix)},`;
  const sentence = `${describeLocation(location, prefix)}${otherwise ?? ""} selects the instance of ${machine}.`;
  return sentence.replace(/^the /, "The ");
}

/** A location as part of a sentence: `'data.orderId'`, or `the header 'id' with the prefix 'order-'`. */
export function describeLocation(location: string, prefix?: string): string {
  const source = sourceOf(location);
  const field = `${source === "payload" ? "" : `the ${source} `}'${fieldOf(location)}'`;
  return prefix === undefined ? field : `${field} with the prefix '${prefix}'`;
}

/** The part of a message that a location is in: `payload`, `header` or `property`. */
export function sourceOf(location: string): string {
  return /^\$message\.(\w+)#/.exec(location)?.[1] ?? "payload";
}

/** The message with the fields of its instance keys required, because an event without them is refused or dead-lettered. */
export function withRequiredKeys(document: JsonObject, message: JsonObject): JsonObject {
  const known = { properties: { subject: { type: "string" }, data: dataOf(message) } };
  const requiring = (location: string) => requirementOf(document, namesOf(location), known);
  const parts = messageKeysIn(message).map(({ location, fallback }) =>
    fallback === undefined
      ? requiring(location)
      : { anyOf: [requiring(location), requiring(fallback)] },
  );
  const distinct = new Map(parts.map((part) => [JSON.stringify(part), part]));
  return withRequirements(message, [...distinct.values()]);
}

/**
 * A schema that requires a field. The field gets a type only if `known` lacks it, because example generators let the last
 * type win.
 */
export function requirementOf(
  document: JsonObject,
  [name = "", ...deeper]: readonly string[],
  known: JsonValue | undefined,
  leaf: JsonObject = KEY_SCHEMA,
): JsonObject {
  const { type, properties, items } = flattened(document, known);
  const index = INDEX.test(name) && type !== "object" ? Number(name) : undefined;
  const fields = partOf(properties);
  const property = Object.hasOwn(fields, name) ? fields[name] : undefined;
  const field = index === undefined ? property : (listOf(items)[index] ?? items);
  const isTyped =
    deeper.length === 0 && Object.keys(partOf(field)).length > 0 && !("const" in leaf);
  const inner = deeper.length === 0 ? leaf : requirementOf(document, deeper, field, leaf);
  if (index === undefined)
    return { type: "object", required: [name], ...(!isTyped && { properties: { [name]: inner } }) };
  const before = Array.from({ length: index }, () => ({}));
  return { type: "array", minItems: index + 1, ...(!isTyped && { items: [...before, inner] }) };
}

/** The names on the path of a location. */
export function namesOf(location: string): readonly string[] {
  return pointerNames(location.slice(location.indexOf("#") + 1));
}
