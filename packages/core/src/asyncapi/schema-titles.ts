import type { JsonObject } from "../kernel/json.ts";
import { partOf } from "../schemas/resolve-schema.ts";
import { dataOf, mapComponents, withData } from "./generated-messages.ts";
import { without } from "./with-traits.ts";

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
  return changeSchemas(document, titled);
}

/** The inverse of {@link withTitles}. */
export function withoutTitles(document: JsonObject): JsonObject {
  return changeSchemas(document, (schema, name) => {
    const [title, generated] = [String(schema.title), titleOf(name)];
    const isGenerated = title.startsWith(generated) && /^\d*$/.test(title.slice(generated.length));
    return isGenerated ? without(schema, ["title"]) : schema;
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
