import type { JsonObject } from "../../kernel/json.ts";
import { mapComponents } from "../generated-messages.ts";
import { outlineOf } from "../outline.ts";
import type { TrafficSample } from "../with-traffic.ts";
import { messageExample } from "./message-example.ts";

/**
 * A generated document with valid examples that are made from its schemas. Only the messages in use get one, because
 * each costs a schema compilation.
 */
export function withExamples(
  document: JsonObject,
  owner: { readonly kind: string; readonly name: string },
  inUse: readonly Pick<TrafficSample, "topic" | "type">[],
): JsonObject {
  const outlined = new Map(outlineOf(document).messages.map((one) => [one.key, one]));
  return mapComponents(document, "messages", (message, key) => {
    const one = outlined.get(key);
    if (!one || !inUse.some(({ topic, type }) => topic === one.topic && type === one.type))
      return message;
    const { value, problem } = messageExample(document, one, owner);
    if (value === undefined || problem !== undefined) return message;
    const example = { name: "generated", summary: "Generated from the schema.", payload: value };
    return { ...message, examples: [example] };
  });
}
