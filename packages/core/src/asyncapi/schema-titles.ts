import { isJsonObject, type JsonObject } from "../kernel/json.ts";
import { partOf } from "../schemas/resolve-schema.ts";
import { DEFINITIONS } from "../schemas/schema-parts.ts";
import { dataOf, mapComponents, mapObjects, withData } from "./generated-messages.ts";

/** A name that code generators can use for a class: `order.paid` becomes `OrderPaid`. */
export function titleOf(name: string): string {
  const words = name.match(/[\p{L}\p{N}]+/gu) ?? ["Event"];
  return words.map((word) => word.replace(/^./u, (first) => first.toUpperCase())).join("");
}

/** Give each payload and data schema a title of its own, unless its author did. Generators name their models after it. */
export function withTitles(document: JsonObject): JsonObject {
  const taken = new Set(["CloudEvent"]);
  const titled = (schema: JsonObject, name: string): JsonObject => {
    if (schema.title !== undefined || schema.$ref !== undefined) return schema;
    const wanted = titleOf(name);
    let title = wanted;
    for (let number = 2; taken.has(title); number += 1) title = `${wanted}${number}`;
    taken.add(title);
    return { title, ...schema };
  };
  // Schemas often repeat a definition, such as an order's line. Equal ones share its name, and so one model.
  const texts = new Map<string, string>();
  return changeDefinitions(changeSchemas(document, titled), (definition, name, key) => {
    const text = JSON.stringify(definition).replaceAll(`/schemas/${key}`, "");
    if (!texts.has(name)) texts.set(name, text);
    const isUsable = /^\p{L}/u.test(name) && !taken.has(name) && texts.get(name) === text;
    return isUsable && definition.$ref === undefined ? { title: name, ...definition } : definition;
  });
}

function changeDefinitions(
  document: JsonObject,
  change: (definition: JsonObject, name: string, key: string) => JsonObject,
): JsonObject {
  return mapComponents(document, "schemas", (schema, key) => {
    const changed = DEFINITIONS.filter((word) => isJsonObject(schema[word])).map((word) => [
      word,
      mapObjects(schema[word], (definition, name) => change(definition, name, key)),
    ]);
    return { ...schema, ...Object.fromEntries(changed) };
  });
}

function changeSchemas(
  document: JsonObject,
  change: (schema: JsonObject, name: string) => JsonObject,
): JsonObject {
  const declared = mapComponents(document, "schemas", (schema, key) =>
    key === "CloudEvent" ? schema : change(schema, key),
  );
  return mapComponents(declared, "messages", (given) => {
    const message = withData(declared, given, change(dataOf(given), `${given.name} data`));
    return { ...message, payload: change(partOf(message.payload), String(given.name)) };
  });
}
