import { describe, expect, it } from "vitest";
import { parseChart } from "../../charts/parse-chart.ts";
import type { JsonObject } from "../../kernel/json.ts";
import { asyncapiDocument } from "../asyncapi-document.ts";
import { outlineOf } from "../outline.ts";
import { messageExample } from "./message-example.ts";
import { exampleOf } from "./schema-example.ts";

const chart = parseChart({ id: "m", on: { GO: {} } });

function exampleFor(schema: JsonObject, kind = "machine", examples: readonly JsonObject[] = []) {
  const document = asyncapiDocument(chart, { schemas: { GO: schema } });
  return outlineOf(document).messages.map((message) =>
    messageExample(document, { ...message, examples }, { kind, name: "m" }),
  )[0];
}

const requiring = (properties: JsonObject): JsonObject => ({
  type: "object",
  required: Object.keys(properties),
  properties,
});
const IMPOSSIBLE = { type: "string", not: { type: "string" } };

describe("the generated example of an AsyncAPI message", () => {
  it("is an envelope whose data satisfies the schema's types, bounds, patterns and references", () => {
    const schema = {
      ...requiring({
        amount: { type: "integer", exclusiveMinimum: 9 },
        currency: { enum: ["EUR", "USD"] },
        code: { type: "string", pattern: "^[A-Z]{3}-\\d{2}$" },
        lines: { type: "array", minItems: 2, items: { $ref: "#/definitions/line" } },
      }),
      definitions: { line: requiring({ at: { type: "string", format: "date-time" } }) },
    };
    const line = { at: expect.stringMatching(/^\d{4}-/) };
    const code = expect.stringMatching(/^[A-Z]{3}-\d{2}$/);
    expect(exampleFor(schema)).toMatchObject({
      problem: undefined,
      value: {
        specversion: "1.0",
        type: "xsm.m.GO",
        subject: "example-1",
        data: { amount: 10, currency: "EUR", code, lines: [line, line] },
      },
    });
  });

  it("omits an optional field for which no valid value exists", () => {
    const example = exampleFor({ type: "object", properties: { odd: IMPOSSIBLE } });
    expect(example?.problem).toBeUndefined();
    expect(example?.value).toHaveProperty("data", {});
  });

  it("reports a problem that names a required field for which no valid value exists", () => {
    expect(exampleFor(requiring({ odd: IMPOSSIBLE }))?.problem).toMatch(/^data\.odd must/);
  });

  it("comes from an imported document only if the document's example is valid", () => {
    const given = (n: JsonObject[string]) => ({
      payload: { specversion: "1.0", id: "1", source: "/s", type: "xsm.m.GO", data: { n } },
    });
    const schema = requiring({ n: { type: "number" } });
    expect(exampleFor(schema, "import", [given(7)])).toMatchObject({ isFromDocument: true });
    expect(exampleFor(schema, "import", [given("7")])).toMatchObject({
      isFromDocument: false,
      value: { data: { n: 0 } },
    });
  });
});

it.each<JsonObject>([
  { type: "record" },
  { $ref: "#/missing" },
  { type: "string", minLength: 4e8 },
])("exampleOf generates no value for the unusable schema %j, and gives the reason", (schema) => {
  expect(exampleOf(schema)).toEqual({ value: undefined, problem: expect.any(String) });
});
