import { describe, expect, it } from "vitest";
import { parseChart } from "../charts/parse-chart.ts";
import type { JsonObject } from "../kernel/json.ts";
import { asyncapiDocument } from "./asyncapi-document.ts";
import { messageData } from "./message-data.ts";
import { outlineOf } from "./outline.ts";

const chart = parseChart({
  id: "m",
  initial: "a",
  context: { total: 0 },
  states: { a: { on: { GO: { meta: { publish: { type: "went", data: ["total"] } } } } } },
});
const dataOf = (schemas: Readonly<Record<string, JsonObject>>) => {
  const document = asyncapiDocument(chart, { schemas });
  return outlineOf(document).messages.map((message) => messageData(document, message));
};

describe("messageData", () => {
  it("reports whether a message's data schema is declared, derived from field names or unconstrained", () => {
    expect(dataOf({}).map(({ origin }) => origin)).toEqual(["any", "named"]);
    expect(dataOf({ went: { type: "object" } }).map(({ origin }) => origin)).toEqual([
      "any",
      "declared",
    ]);
  });

  it("lists fields in reading order, with nested fields after their parent", () => {
    const line = { type: "object", required: ["sku"], properties: { sku: { type: "string" } } };
    const [go] = dataOf({
      GO: {
        type: "object",
        required: ["at"],
        properties: {
          at: { type: "string", format: "date-time", description: "when" },
          lines: { type: "array", items: { $ref: "#/definitions/line" }, minItems: 1 },
          currency: { enum: ["EUR", "USD"] },
        },
        definitions: { line },
      },
    });
    expect(
      go?.fields.map(({ path, depth, type, isRequired, meaning }) => [
        path,
        depth,
        type,
        isRequired,
        meaning,
      ]),
    ).toEqual([
      ["data.at", 0, "date-time", true, "when"],
      ["data.lines", 0, "array of object", false, "minItems 1"],
      ["data.lines[].sku", 1, "string", true, ""],
      ["data.currency", 0, "enum", false, '"EUR", "USD"'],
    ]);
  });

  it.each<[JsonObject, string]>([
    [{ type: "integer", exclusiveMinimum: 0, maximum: Number.MAX_SAFE_INTEGER }, "greater than 0"],
    [{ minimum: Number.MIN_SAFE_INTEGER, exclusiveMaximum: 10 }, "less than 10"],
    [{ minimum: 0, maximum: 100, multipleOf: 5 }, "minimum 0; maximum 100; multiple of 5"],
    [{ minimum: 0, exclusiveMinimum: true }, "greater than 0"],
    [{ type: "object", minProperties: 1 }, "minProperties 1"],
    [{ uniqueItems: true, items: { enum: ["a", "b"] } }, 'no duplicates; each item: "a", "b"'],
    [
      { anyOf: [{ type: "number", exclusiveMinimum: 0 }, { type: "null" }] },
      "number (greater than 0) or null",
    ],
  ])("shows the constraints of %j", (field, meaning) => {
    const { fields } = messageData(
      {},
      { payload: { properties: { field } }, dataSchema: undefined },
    );
    expect(fields.map((each) => each.meaning)).toEqual([meaning]);
  });

  it("lists the fields of every variant of a union once, and names the variants that have them", () => {
    const text = { type: "string" };
    const payer: JsonObject = {
      anyOf: [{ properties: { name: text }, required: ["name"] }, { type: "null" }],
    };
    const oneOf: JsonObject[] = [
      { properties: { kind: { const: "card" }, last4: text, payer }, required: ["kind", "last4"] },
      {
        title: "Transfer",
        properties: { kind: { const: "bank" }, iban: text, payer },
        required: ["kind"],
      },
    ];
    expect(messageData({}, { payload: { oneOf }, dataSchema: undefined }).fields).toMatchObject([
      { path: "kind", isRequired: true, meaning: '"card", "bank"' },
      { path: "last4", isRequired: false, meaning: 'in kind "card"' },
      { path: "payer", isRequired: false },
      { path: "payer.name", isRequired: true, meaning: "" },
      { path: "iban", isRequired: false, meaning: "in Transfer" },
    ]);
  });

  it("shows a recursive schema once, and truncates a very large one", () => {
    const [tree] = dataOf({
      GO: { type: "object", properties: { left: { $ref: "#" }, right: { $ref: "#" } } },
    });
    expect(tree?.fields.map(({ path }) => path)).toEqual(["data.left", "data.right"]);
    const many = Object.fromEntries(Array.from({ length: 301 }, (_each, at) => [`f${at}`, {}]));
    const [wide] = dataOf({
      GO: { type: "object", properties: { a: { properties: many }, b: { properties: many } } },
    });
    expect(wide).toMatchObject({ isCut: true });
    expect(wide?.fields).toHaveLength(300);
  });
});
