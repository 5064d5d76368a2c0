import fc from "fast-check";
import { describe, expect, it } from "vitest";
import type { JsonObject, JsonValue } from "../kernel/json.ts";
import { changeLeaf, leavesOf } from "../testing/fixtures/asyncapi/document-leaves.ts";
import { compareDocuments } from "./compare-documents.ts";

const ref = (path: string) => ({ $ref: `#/${path}` });
const SUM = ref("components/schemas/Sum");
const total = (type: string) => ({ type: "object", properties: { total: { type } } });
const avro = (type: string) => ({
  schemaFormat: "application/vnd.apache.avro;version=1.9.0",
  schema: { type: "record", name: "Issued", fields: [{ name: "total", type }] },
});
const protobuf = (type: string) => ({
  schemaFormat: "application/vnd.google.protobuf;version=3",
  schema: `message Issued { ${type} total = 1; }`,
});

function billing(messages: JsonObject, more: JsonObject = {}, action = "send"): JsonObject {
  return {
    asyncapi: "3.0.0",
    info: { title: "Billing", version: "1" },
    channels: { invoices: { address: "invoices", messages } },
    operations: { issue: { action, channel: ref("channels/invoices") } },
    ...more,
  };
}
const withSum = (payload: JsonValue) => (type: string) =>
  billing({ issued: { payload } }, { components: { schemas: { Sum: total(type) } } });
const lines = (before: JsonObject, after: JsonObject) =>
  compareDocuments(before, after).map((each) =>
    `${each.class}: ${each.about} ${each.path} ${each.what}`.replace(/ +/g, " "),
  );
const retyped = (build: (type: string) => JsonObject) => lines(build("integer"), build("string"));
const RETYPED = "changed type from integer to string";

describe("a change behind a reference", () => {
  it.each<[string, JsonObject, string[]]>([
    ["anyOf", { anyOf: [SUM, { type: "null" }] }, [`breaking: issued total ${RETYPED}`]],
    [
      "oneOf",
      { oneOf: [SUM, { type: "null" }] },
      [
        `breaking: issued total ${RETYPED}`,
        "unclear: issued has a different 'oneOf' at 0.properties.total.type",
      ],
    ],
    [
      "additionalProperties",
      { additionalProperties: SUM },
      [`breaking: issued *.total ${RETYPED}`],
    ],
    ["a reference with a sibling", { ...SUM, title: "t" }, [`breaking: issued total ${RETYPED}`]],
    [
      "a tuple",
      { items: [SUM] },
      ["unclear: issued has a different 'items' at 0.properties.total.type"],
    ],
    [
      "an overridden part of allOf",
      { allOf: [{ not: SUM }, { not: { type: "null" } }] },
      ["unclear: issued has a different 'not' at 0.properties.total.type"],
    ],
  ])("is found in %s", (_name, payload, expected) => {
    expect(retyped(withSum(payload))).toEqual(expected);
  });

  it.each(["not", "if", "contains", "propertyNames", "unevaluatedProperties", "x-future"])(
    "is unclear in %s",
    (keyword) => {
      expect(retyped(withSum({ [keyword]: SUM }))).toEqual([
        `unclear: issued has a different '${keyword}' at properties.total.type`,
      ]);
    },
  );

  it("is unclear below the depth to which fields are compared", () => {
    const deep = Array.from({ length: 30 }).reduce<JsonObject>((items) => ({ items }), SUM);
    expect(retyped(withSum(deep))).toEqual([expect.stringMatching(/^unclear: .* too large/)]);
  });

  it("is unclear if the reference cannot be followed, even when its text is the same", () => {
    const document = billing({ issued: { payload: { $ref: "issued.proto" } } });
    expect(lines(document, document)).toEqual([
      "unclear: refers to issued.proto, which could not be compared",
    ]);
  });
});

describe("compareDocuments", () => {
  const paid = (payload: JsonValue) => billing({ issued: { payload } });

  it.each([
    ["Avro", avro, "'schema' at fields.0.type"],
    ["Protobuf", protobuf, "'schema'"],
  ])("reports a changed %s payload as unclear", (_name, payload, place) => {
    expect(retyped((type) => paid(payload(type)))).toEqual([
      `unclear: issued has a different ${place}`,
    ]);
  });

  it("classifies added and removed options of anyOf, in any order", () => {
    const options = (...types: string[]) => paid({ anyOf: types.map((type) => ({ type })) });
    expect(lines(options("string", "null"), options("null", "string"))).toEqual([]);
    expect(lines(options("string"), options("null", "string"))).toEqual([
      "breaking: issued has more options in 'anyOf'",
    ]);
    expect(lines(options("null", "string"), options("string"))).toEqual([
      "compatible: issued has fewer options in 'anyOf'",
    ]);
  });

  it("compares a reply in the direction opposite to its request", () => {
    const asked = (required: string[]) => ({
      ...billing({}),
      channels: {
        asks: { address: "asks", messages: { ask: {} } },
        answers: { address: "answers", messages: { answer: { payload: { required } } } },
      },
      operations: {
        ask: {
          action: "receive",
          channel: ref("channels/asks"),
          reply: { channel: ref("channels/answers") },
        },
      },
    });
    expect(compareDocuments(asked(["total"]), asked([]))).toMatchObject([
      { class: "breaking", about: "answer", direction: "sends", path: "total" },
    ]);
  });

  it("applies traits, and finds no change when a field moves into one", () => {
    const headers = (required: string[]) => ({ headers: { type: "object", required } });
    const received = (message: JsonObject) => billing({ issued: message }, {}, "receive");
    const [before, after] = [[], ["tenant"]].map((names) => received({ traits: [headers(names)] }));
    expect(lines(before ?? {}, after ?? {})).toEqual([
      "breaking: issued headers.tenant is now required",
    ]);
    expect(lines(received(headers(["tenant"])), after ?? {})).toEqual([]);
  });

  it("does not treat a renamed message key as breaking, unless the schema breaks too", () => {
    const [issued, voided] = [{ payload: total("integer") }, { payload: { type: "null" } }];
    expect(lines(billing({ a: issued, b: voided }), billing({ d: voided, c: issued }))).toEqual([
      "compatible: c was renamed",
      "compatible: d was renamed",
    ]);
    const named = { ...issued, name: "Issued" };
    expect(lines(billing({ a: named }), billing({ b: named }))).toEqual([]);
    expect(lines(billing({ a: issued }), billing({ b: { payload: total("string") } }))).toEqual([
      `breaking: b total ${RETYPED}`,
      "unclear: b was renamed and changed, or replaced",
    ]);
  });

  it("terminates on schemas and traits that expand exponentially", () => {
    const twice = { allOf: [SUM, SUM], anyOf: [SUM, SUM], properties: { a: SUM, b: SUM } };
    const looped = (type: string) =>
      billing(
        { issued: { headers: SUM, traits: [{ headers: SUM }] } },
        { components: { schemas: { Sum: { ...twice, type } } } },
      );
    expect(retyped(looped)).toContain(`breaking: issued headers ${RETYPED}`);
  });
});

describe("a document that uses every part of AsyncAPI", { timeout: 60_000 }, () => {
  const document: JsonObject = {
    asyncapi: "3.0.0",
    id: "urn:billing",
    info: { title: "Billing", version: "1", license: { name: "MIT" }, "x-team": "money" },
    defaultContentType: "application/json",
    servers: {
      main: {
        host: "mq",
        protocol: "amqp",
        pathname: "/v",
        security: [ref("components/securitySchemes/key")],
      },
      spare: ref("components/servers/spare"),
    },
    channels: {
      invoices: ref("components/channels/invoices"),
      answers: {
        address: "answers",
        servers: [ref("servers/main")],
        messages: { answer: { payload: avro("long") } },
      },
      idle: { address: "idle", messages: { nothing: { payload: protobuf("int64") } } },
    },
    operations: {
      issue: {
        action: "receive",
        channel: ref("channels/invoices"),
        messages: [ref("channels/invoices/messages/issued")],
        traits: [{ bindings: { amqp: { ack: true, priority: 1 } } }],
        bindings: { amqp: { priority: 2 } },
        reply: { channel: ref("channels/answers"), address: { location: "$message.header#/to" } },
      },
      silent: { action: "send", channel: ref("channels/idle"), messages: [], summary: "s" },
    },
    components: {
      servers: {
        spare: { host: "{host}", protocol: "amqp", variables: { host: { default: "b" } } },
      },
      securitySchemes: { key: { type: "apiKey", in: "user" } },
      channels: {
        invoices: {
          address: "invoices.{region}",
          parameters: { region: { enum: ["eu"] } },
          bindings: { amqp: { is: "queue" } },
          messages: { issued: ref("components/messages/issued"), spare: { payload: true } },
        },
      },
      messageTraits: { tenant: { contentType: "text/json", headers: { required: ["tenant"] } } },
      messages: {
        issued: {
          name: "Issued",
          contentType: "application/json",
          correlationId: { location: "$message.header#/id" },
          traits: [ref("components/messageTraits/tenant")],
          headers: { required: ["id"], properties: { id: { type: "string", format: "uuid" } } },
          examples: [{ payload: { sum: 1 } }],
          payload: {
            schemaFormat: "application/schema+json;version=draft-07",
            schema: ref("components/schemas/Invoice"),
          },
        },
      },
      schemas: {
        Invoice: {
          allOf: [{ minProperties: 1, required: ["sum"] }, { minProperties: 2 }],
          additionalProperties: { type: "string" },
          patternProperties: { "^x": ref("components/schemas/Invoice/$defs/used") },
          properties: {
            sum: { anyOf: [SUM, { type: "null" }], default: null },
            parent: { ...ref("components/schemas/Invoice"), description: "d" },
            kind: { enum: ["a", "b"], const: "a", nullable: true },
            pair: { items: [{ type: "string" }], additionalItems: false },
            lines: { items: { oneOf: [{ const: 1 }, { exclusiveMinimum: true }] } },
            never: false,
            definitions: { if: { const: 1 }, else: { multipleOf: 2 } },
          },
          $defs: { used: { maxLength: 3 }, unused: { maxLength: 4 } },
        },
        Sum: total("integer"),
        Unused: total("number"),
      },
    },
  };
  const leaves = leavesOf(document);
  const isProse = (path: readonly string[]) =>
    /^(asyncapi|defaultContentType|info\.(?!x-))|\.(summary|description|examples|sum\.default|payload\.schemaFormat)\b/.test(
      path.join("."),
    );

  it("equals a copy of itself", () => {
    expect(compareDocuments(document, structuredClone(document))).toEqual([]);
  });

  it("reports a change of any leaf, and as more than compatible in one direction unless it is prose", () => {
    const missed = leaves.filter((path) => {
      const changed = changeLeaf(document, path);
      const found = [...lines(document, changed), ...lines(changed, document)];
      return !found.some((line) => isProse(path) || !line.startsWith("compatible"));
    });
    expect(leaves.length).toBeGreaterThan(80);
    expect(missed).toEqual([]);
  });

  it("reports any value in place of any leaf, also beside a harmless change", () => {
    const values = fc.oneof(
      fc.integer({ min: 5 }),
      fc.uuid(),
      fc.array(fc.uuid(), { minLength: 1, maxLength: 2 }),
      fc.record({ other: fc.uuid() }),
    );
    const released = changeLeaf(document, ["info", "version"]);
    const others = leaves.filter((path) => path.join(".") !== "info.version");
    fc.assert(
      fc.property(fc.constantFrom(...others), values, (path, value) => {
        const changed = changeLeaf(released, path, value);
        expect(compareDocuments(document, changed).length).toBeGreaterThan(1);
        expect(compareDocuments(changed, document).length).toBeGreaterThan(1);
      }),
      { numRuns: 150 },
    );
  });
});
