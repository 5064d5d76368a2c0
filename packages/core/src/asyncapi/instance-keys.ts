import type { JsonObject, JsonValue } from "../kernel/json.ts";
import { pointerNames } from "../kernel/json-pointer.ts";
import { flattened, listOf, partOf } from "../schemas/resolve-schema.ts";
import { INSTANCE_KEYS } from "./extensions.ts";
import { dataOf, withRequirements } from "./generated-messages.ts";

const IN_PAYLOAD = "$message.payload#";

/** How one machine finds the instance for a message. */
export type MessageKey = {
  readonly machine: string;
  readonly topic: string;
  /** The field, as an AsyncAPI runtime expression: `$message.payload#/data/orderId`. */
  readonly location: string;
  /** The field that is used if a message lacks the first. */
  readonly fallback?: string;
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
    const { machine, topic, location, fallback, starts } = partOf(entry);
    if (typeof machine !== "string" || typeof topic !== "string" || typeof location !== "string")
      return [];
    const second = typeof fallback === "string" && { fallback };
    return [{ machine, topic, location, ...second, starts: starts === true }];
  });
}

/** A sentence that says which field selects the instance. */
export function describeKey({ machine, location, fallback }: MessageKey): string {
  const otherwise = fallback === undefined ? "" : `, or else '${fieldOf(fallback)}',`;
  return `'${fieldOf(location)}'${otherwise} selects the instance of ${machine}.`;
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

/** A field gets a type only if `known` lacks it, because example generators let the last type win. */
function requirementOf(
  document: JsonObject,
  [name = "", ...deeper]: readonly string[],
  known: JsonValue | undefined,
): JsonObject {
  const fields = partOf(flattened(document, known).properties);
  const field = Object.hasOwn(fields, name) ? fields[name] : undefined;
  if (deeper.length === 0 && Object.keys(partOf(field)).length > 0)
    return { type: "object", required: [name] };
  const inner =
    deeper.length === 0
      ? { type: ["string", "number"], description: "Selects the instance." }
      : requirementOf(document, deeper, field);
  return { type: "object", required: [name], properties: { [name]: inner } };
}

function namesOf(location: string): readonly string[] {
  return pointerNames(location.slice(IN_PAYLOAD.length));
}
