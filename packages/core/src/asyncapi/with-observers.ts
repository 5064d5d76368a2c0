import type { JsonObject } from "../kernel/json.ts";
import { partOf, resolved } from "../schemas/resolve-schema.ts";
import type { SystemObserver } from "./asyncapi-system-document.ts";
import { operationObject } from "./document-objects.ts";
import { OBSERVED } from "./extensions.ts";
import { mapComponents } from "./generated-messages.ts";
import { sanitiseKey, unusedName } from "./message-keys.ts";
import { outlineOf } from "./outline.ts";
import { without } from "./with-traits.ts";

const SUMMARY = "An observed service's event, in the form in which Sagascope records it.";

/**
 * Add a `send` operation to a system document for each observer, with those of its types that no machine sends or receives
 * on its topic.
 */
export function withObservers(
  document: JsonObject,
  observers: readonly SystemObserver[],
): JsonObject {
  const { channels, messages } = outlineOf(document);
  const operations = { ...partOf(document.operations) };
  const added = new Set<string>();
  for (const { name, topic, types = [] } of observers) {
    const channel = channels.find(({ address }) => address === topic)?.key;
    if (channel === undefined) continue;
    const own = types.filter(
      (type) => !messages.some((one) => one.topic === topic && one.type === type),
    );
    const keys = Object.entries(
      partOf(partOf(partOf(document.channels)[channel]).messages),
    ).flatMap(([key, message]) =>
      own.includes(String(partOf(resolved(document, message)).name)) ? key : [],
    );
    if (keys.length === 0) continue;
    const key = unusedName(sanitiseKey(`${name} send ${topic}`), Object.keys(operations));
    operations[key] = operationObject("send", channel, keys, {
      tags: [{ name }],
      [OBSERVED]: true,
    });
    for (const one of keys) added.add(one);
  }
  for (const { key } of messages) added.delete(key);
  // A message's bindings describe how Sagascope sends it, and an observed service may use another key or encoding.
  return mapComponents({ ...document, operations }, "messages", (message, key) =>
    added.has(key) ? { ...without(message, ["bindings"]), summary: SUMMARY } : message,
  );
}
