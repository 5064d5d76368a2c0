import { isJsonObject, type JsonObject, type JsonValue } from "../kernel/json.ts";

/** How a topic's description says that it has no producer or no consumer. */
export const NONE_IN_PROJECT = "none in this project";

/** Reworded descriptions in generated documents: the current text, and the text that earlier releases stored. */
const REWORDED: readonly (readonly [current: RegExp, former: string])[] = [
  [/^Producers: (.*)\. Consumers: (.*)\.$/, "Published by $1; taken by $2."],
  [
    /^Events that (.*) handles but that no route delivers to it\.$/,
    "Events that $1 understands, but that no route brings to it.",
  ],
  [
    /^Sagascope's PostgreSQL outbox, which serves as the message queue\.$/,
    "The outbox of Sagascope in PostgreSQL, which is its own queue.",
  ],
];

/**
 * A generated document as earlier releases worded it. Its hash is computed from this, so that an upgrade stores no new revision.
 * Only channel and server descriptions can be reworded this way: `compareDocuments` reports changes to the others.
 */
export function withFormerDescriptions(document: JsonObject): JsonObject {
  const reworded = ["channels", "servers"].flatMap((name): [string, JsonObject][] => {
    const section = document[name];
    if (!isJsonObject(section)) return [];
    const entries = Object.entries(section).map(([key, value]) => [key, formerEntry(value)]);
    return [[name, Object.fromEntries(entries)]];
  });
  return { ...document, ...Object.fromEntries(reworded) };
}

function formerEntry(entry: JsonValue): JsonValue {
  if (!isJsonObject(entry) || typeof entry.description !== "string") return entry;
  const { description } = entry;
  const reworded = REWORDED.find(([current]) => current.test(description));
  if (reworded === undefined) return entry;
  const former = description.replace(...reworded);
  return { ...entry, description: former.replaceAll(NONE_IN_PROJECT, "nobody of the project") };
}
