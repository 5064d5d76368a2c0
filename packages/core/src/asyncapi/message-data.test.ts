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
      { path: "last4", isRequired: false, meaning: 'in objects whose kind is "card"' },
      { path: "payer", isRequired: false },
      { path: "payer.name", isRequired: true, meaning: "" },
      { path: "iban", isRequired: false, meaning: "in Transfer" },
    ]);
  });

  const text = { type: "string" };
  const having = (name: string) => ({
    type: "object",
    required: [name],
    properties: { [name]: text },
  });
  const rowsOf = (payload: JsonObject) =>
    messageData(payload, { payload, dataSchema: undefined }).fields.map(
      ({ path, type, isRequired, meaning }) =>
        `${path}${isRequired ? "" : "?"}: ${type}${meaning && ` (${meaning})`}`,
    );

  it.each<[string, JsonObject, string[]]>([
    [
      "a map",
      { type: "object", propertyNames: { maxLength: 2 }, additionalProperties: having("gross") },
      ["f?: map (each key: maxLength 2)", "f.*?: object", "f.*.gross: string"],
    ],
    [
      "a nested list",
      { type: "array", items: { type: "array", items: having("sku") } },
      ["f?: array of array of object", "f[][].sku: string"],
    ],
    [
      "a list of lists of a union",
      { items: { items: { anyOf: [text, { type: "integer", minimum: 1 }] } } },
      [
        "f?: array of array of one of several (each item: each item: string or integer (minimum 1))",
      ],
    ],
    [
      "a tuple",
      { prefixItems: [text, having("lat")], minItems: 1, items: { type: "number" } },
      ["f?: tuple, then number (minItems 1)", "f[0]: string", "f[1]?: object", "f[1].lat: string"],
    ],
    [
      "two unions",
      {
        allOf: [
          { oneOf: [having("email"), having("phone")] },
          { oneOf: [having("card"), { ...having("iban"), title: "Transfer" }] },
        ],
      },
      [
        "f?: one of several (object)",
        "f.email?: string (in variant 1 of union 1)",
        "f.phone?: string (in variant 2 of union 1)",
        "f.card?: string (in variant 1 of union 2)",
        "f.iban?: string (in Transfer)",
      ],
    ],
    [
      "a field that one variant extends",
      { properties: { to: having("zip") }, anyOf: [{ properties: { to: having("state") } }, {}] },
      [
        "f?: any",
        "f.to?: object (in variant 1: object)",
        "f.to.zip: string",
        "f.to.state?: string (in variant 1)",
      ],
    ],
    [
      "a nullable union",
      { anyOf: [{ anyOf: [having("email"), having("phone")] }, { type: "null" }] },
      [
        "f?: one of several (one of several (object) or null)",
        "f.email?: string (in variant 1)",
        "f.phone?: string (in variant 2)",
      ],
    ],
    [
      "a condition on a field with a type",
      JSON.parse(`{
        "properties": { "k": { "type": "string" } },
        "if": { "properties": { "k": { "const": "a" } } },
        "then": {}
      }`),
      ["f?: any", 'f.k?: string (in objects whose k is "a": always "a")'],
    ],
    [
      "a condition",
      JSON.parse(`{
        "type": "object",
        "if": { "properties": { "kind": { "const": "card" } } },
        "then": { "required": ["last4"] }
      }`),
      [
        "f?: object",
        'f.kind?: any (in objects whose kind is "card"; always "card")',
        'f.last4?: any (in objects whose kind is "card")',
      ],
    ],
    [
      "a recursive list",
      { type: "array", items: { $ref: "#" } },
      ["f?: array of object (f[] has the same fields as the payload)"],
    ],
    [
      "a list of itself",
      { type: "array", items: { $ref: "#/properties/f" } },
      ["f?: array of array (f[] has the same fields as f)"],
    ],
    [
      "a reference to another file",
      { $ref: "money.json" },
      ["f?: unknown (money.json is not shown: the document does not contain it)"],
    ],
    [
      "a negation",
      { type: "object", not: having("id") },
      ["f?: object (its 'not' rule is not shown)"],
    ],
  ])("lists the fields of %s", (_what, f, rows) => {
    expect(rowsOf({ type: "object", properties: { f } })).toEqual(rows);
  });

  it("gives data that is no object a row of its own", () => {
    expect(rowsOf({ type: "string", minLength: 1 })).toEqual(["(payload): string (minLength 1)"]);
    expect(rowsOf({ items: having("sku") })).toEqual([
      "(payload): array of object",
      "[].sku: string",
    ]);
    expect(rowsOf({ type: "object" })).toEqual([]);
  });

  it("marks a field whose schema is too deep or too large to show", () => {
    const nest = (inner: JsonObject) => ({ properties: { a: inner } });
    const deep = Array.from({ length: 40 }).reduce<JsonObject>(nest, text);
    expect(rowsOf(deep).at(-1)).toMatch(/deeper fields are not shown/);
    const doubling = Array.from({ length: 60 }, (_each, at) => ({
      oneOf: [{ $ref: `#/$defs/${at + 1}` }, { $ref: `#/$defs/${at + 1}` }],
    }));
    const large = { ...nest({ $ref: "#/$defs/0" }), $defs: [...doubling, having("id")] };
    expect(rowsOf(large)[0]).toMatch(/parts of the schema are not shown/);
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
