import { describe, expect, it } from "vitest";
import type { JsonObject } from "../kernel/json.ts";
import { NonRetryableError } from "../kernel/retry-errors.ts";
import { defineProject } from "../projects/define-project.ts";
import type { MachineDefinition } from "../projects/project.ts";
import { systemDocumentOf } from "../projects/project-documents.ts";
import { defineSaga } from "../sagas/define-saga.ts";
import { sagaBuilder } from "../sagas/saga-builder.ts";
import { compileSchema } from "../schemas/compile-schema.ts";
import { partOf } from "../schemas/resolve-schema.ts";
import { cardOrder, ROUND_MS } from "../testing/fixtures/sagas/card-order.ts";
import { sagaBench } from "../testing/fixtures/sagas/saga-bench.ts";
import { compareDocuments } from "./compare-documents.ts";
import { messageKeysOf } from "./generated-messages.ts";
import { messageData } from "./message-data.ts";
import { outlineOf } from "./outline.ts";
import { validateAsyncapi } from "./validate-asyncapi.ts";

const documentOf = (machine: MachineDefinition) =>
  systemDocumentOf(defineProject({ name: "shop", machines: [machine] }));

it("a pause between rounds receives no event, and a wait that continues only its own", () => {
  const receivedWith = (between: object) => {
    const charge = { invoke: async () => null, rounds: 2, between };
    const document = documentOf(defineSaga("order").step("charge", charge).machine());
    return [...messageKeysOf(document, "receive")];
  };
  expect(receivedWith({ timeoutMs: 5 })).toEqual(receivedWith({}));
  expect(receivedWith({ event: "NEW_CARD", timeoutMs: 5, onTimeout: "continue" })).toEqual(
    receivedWith({ event: "NEW_CARD" }),
  );
});

describe.each([[[]], [["charge", "confirm"]]])("a saga that publishes %j", (publishResults) => {
  const document = documentOf(cardOrder({ publishResults }));
  const { messages } = outlineOf(document);

  it("has a valid document, which receives the event between rounds", async () => {
    expect(await validateAsyncapi(document)).toEqual([]);
    expect([...messageKeysOf(document, "receive")].join()).toContain("NEW_CARD");
  });

  it("describes every field of the events that it publishes, and no other result", async () => {
    const seen = new Set<string>();
    for (const refused of [[], ["card 1", "ask", "confirm"], ["card 1", "card 2"], ["deliver"]]) {
      const call = async (name: string) =>
        refused.includes(name) ? Promise.reject(new NonRetryableError("no")) : name;
      const { client, advance, inspect } = sagaBench(() => cardOrder({ publishResults, call }));
      await client.start("order", "o-1", { isLarge: refused.length > 0 });
      await advance(1.5 * ROUND_MS);
      await client.send("order", "o-1", { type: "APPROVE" });
      await client.send("order", "o-1", { type: "NEW_CARD", card: "card 2" });
      await advance(9 * ROUND_MS);
      for (const { direction, type, envelope } of await inspect.events()) {
        if (direction !== "published") continue;
        const event: JsonObject = JSON.parse(envelope);
        const message = messages.find((one) => one.type === type);
        if (message === undefined) throw new Error(`the document lacks ${type}`);
        const schema = { ...partOf(message.payload), components: document.components ?? {} };
        expect(compileSchema(schema)(event)).toBeUndefined();
        const data = partOf(event.data);
        const sent = [
          ...Object.keys(data).map((field) => `data.${field}`),
          ...Object.keys(partOf(data.results)).map((step) => `data.results.${step}`),
        ];
        const described = messageData(document, message).fields.map(({ path }) => path);
        expect(described).toEqual(expect.arrayContaining(sent));
        for (const path of sent) seen.add(`${type} ${path}`);
      }
    }
    const type = "xsm.order.transition.completed";
    const end = messages.find((one) => one.type === type) ?? { payload: {}, dataSchema: undefined };
    const results = messageData(document, end).fields.flatMap(({ path }) =>
      path.startsWith("data.results.") ? `${type} ${path}` : [],
    );
    expect(results).toEqual(publishResults.map((step) => `${type} data.results.${step}`));
    expect([...seen]).toEqual(
      expect.arrayContaining([...results, "order.charge.failed data.willRetry"]),
    );
  });
});

describe("the contract comparison", () => {
  const invoke = async () => null;
  const changesOf = (before: typeof sagaBuilder, after: typeof sagaBuilder, options: object) => {
    const of = (declare: typeof sagaBuilder, own = {}) =>
      documentOf(declare("order", own).step("a", { invoke }).step("b", { invoke }).machine());
    return compareDocuments(of(before), of(after, options))
      .filter(({ about, path }) => about.endsWith(".completed") && path?.includes("results."))
      .map((one) => `${one.class}: ${one.path} ${one.what}`);
  };

  it("reports each result that the end event loses or gains", () => {
    expect(changesOf(sagaBuilder, defineSaga, { publishResults: ["b"] })).toEqual([
      "unclear: data.results.a was removed",
    ]);
    expect(changesOf(sagaBuilder, defineSaga, {})).toHaveLength(2);
    expect(changesOf(sagaBuilder, defineSaga, { publishResults: ["a", "b"] })).toEqual([]);
    expect(changesOf(defineSaga, defineSaga, { publishResults: ["a"] })).toEqual([
      "compatible: data.results.a was added",
    ]);
  });
});
