import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { parseChart } from "../charts/parse-chart.ts";
import type { JsonObject } from "../kernel/json.ts";
import { asyncapiDocument } from "./asyncapi-document.ts";
import type { AsyncapiOptions } from "./asyncapi-options.ts";
import { compareDocuments, countChanges } from "./compare-documents.ts";

const MONEY: JsonObject = {
  type: "object",
  required: ["total", "currency"],
  properties: {
    total: { type: "integer", minimum: 0 },
    currency: { type: "string", enum: ["EUR", "USD"] },
    note: { type: "string", maxLength: 80 },
  },
};
const money = (change: JsonObject) => ({
  ...MONEY,
  properties: { ...(MONEY.properties as JsonObject), ...change },
});
const server = { host: "broker:9092", protocol: "kafka" };

interface Change extends AsyncapiOptions {
  readonly takes?: readonly string[];
  readonly sends?: readonly string[];
}

/** The document of a payment machine that receives `pay` and `cancel` and sends `paid`, with optional changes. */
function payment({ takes = ["pay", "cancel"], sends = ["paid"], ...options }: Change = {}) {
  const chart = parseChart({
    id: "payment",
    initial: "idle",
    states: {
      idle: { on: Object.fromEntries(takes.map((event) => [event, "done"])) },
      done: {
        after: Object.fromEntries(
          sends.map((type, at) => [String(1_000 + at), { meta: { publish: type } }]),
        ),
      },
    },
  });
  const routes = takes.map((event) => ({ topic: "commands", type: event, event }));
  return asyncapiDocument(chart, {
    routes,
    servers: { main: server },
    schemas: { pay: MONEY, paid: MONEY },
    ...options,
  });
}

const changed = (change: Change) => compareDocuments(payment(), payment(change));
const lines = (change: Change) =>
  changed(change).map((each) =>
    `${each.class}: ${each.about} ${each.path} ${each.what}`.replace(/ +/g, " "),
  );
const pay = (schema: JsonObject): Change => ({ schemas: { pay: schema, paid: MONEY } });
const paid = (schema: JsonObject): Change => ({ schemas: { pay: MONEY, paid: schema } });
const { currency: _currency, ...withoutCurrency } = MONEY.properties as JsonObject;

describe("compareDocuments", () => {
  it.each<[string, Change, string]>([
    ["a message that is no longer received", { takes: ["pay"] }, "cancel is no longer received"],
    ["a message that is no longer sent", { sends: [] }, "paid is no longer sent"],
    ["a message on another topic", { outboundTopic: "money" }, "paid moved to another topic"],
    ["a removed server", { servers: {} }, "server main was removed"],
    [
      "a server with another protocol",
      { servers: { main: { ...server, protocol: "amqp" } } },
      "server main uses a different protocol",
    ],
    [
      "a server on another host",
      { servers: { main: { ...server, host: "b:1" } } },
      "server main has a different host",
    ],
    [
      "a new field that is required of senders",
      pay({ ...money({ who: { type: "string" } }), required: ["total", "currency", "who"] }),
      "pay data.who was added and is required",
    ],
    [
      "a field that became required of senders",
      pay({ ...MONEY, required: ["total", "currency", "note"] }),
      "pay data.note is now required",
    ],
    [
      "a narrower type for senders",
      pay(money({ note: { type: "integer", maxLength: 80 } })),
      "pay data.note changed type from string to integer",
    ],
    [
      "a value that is no longer accepted",
      pay(money({ currency: { type: "string", enum: ["EUR"] } })),
      'pay data.currency no longer allows "USD"',
    ],
    [
      "a tighter bound for senders",
      pay(money({ total: { type: "integer", minimum: 1 } })),
      "pay data.total now has 'minimum' 1",
    ],
    [
      "additional fields that are no longer accepted",
      pay({ ...MONEY, additionalProperties: false }),
      "pay data no longer allows additional properties",
    ],
    [
      "a required field for readers that was removed",
      paid({ ...MONEY, required: ["total"], properties: withoutCurrency }),
      "paid data.currency was removed; it was required",
    ],
    [
      "a field for readers that became optional",
      paid({ ...MONEY, required: ["total"] }),
      "paid data.currency is no longer required",
    ],
    [
      "a value that readers do not know",
      paid(money({ currency: { type: "string", enum: ["EUR", "USD", "GBP"] } })),
      'paid data.currency now allows "GBP"',
    ],
    [
      "a wider type for readers",
      paid(money({ total: { type: "number", minimum: 0 } })),
      "paid data.total now allows type number",
    ],
    [
      "a looser bound for readers",
      paid(money({ note: { type: "string" } })),
      "paid data.note no longer has 'maxLength'",
    ],
  ])("classifies %s as breaking", (_name, change, line) => {
    expect(lines(change)).toContain(`breaking: ${line}`);
  });

  it.each<[string, Change, string]>([
    ["a new message it receives", { takes: ["pay", "cancel", "refund"] }, "refund is now received"],
    ["a new message it sends", { sends: ["paid", "refunded"] }, "refunded is now sent"],
    ["a new server", { servers: { main: server, other: server } }, "server other was added"],
    [
      "a new optional field for senders",
      pay(money({ who: { type: "string" } })),
      "pay data.who was added",
    ],
    [
      "a new field for readers",
      paid({ ...money({ who: { type: "string" } }), required: ["total", "currency", "who"] }),
      "paid data.who was added and is required",
    ],
    [
      "a newly accepted value",
      pay(money({ currency: { type: "string", enum: ["EUR", "USD", "GBP"] } })),
      'pay data.currency now allows "GBP"',
    ],
    [
      "a field for senders that became optional",
      pay({ ...MONEY, required: ["total"] }),
      "pay data.currency is no longer required",
    ],
    [
      "a wider type for senders",
      pay(money({ total: { type: "number", minimum: 0 } })),
      "pay data.total now allows type number",
    ],
    [
      "other words",
      pay(money({ note: { type: "string", maxLength: 80, description: "for the clerk" } })),
      "pay data.note changed its 'description'",
    ],
    ["another title", { title: "Money" }, "changed its title"],
  ])("classifies %s as compatible", (_name, change, line) => {
    expect(lines(change)).toEqual([`compatible: ${line}`]);
  });

  it.each<[string, Change, string]>([
    [
      "a changed pattern",
      pay(money({ note: { type: "string", maxLength: 80, pattern: "^b" } })),
      "pay data.note has a different 'pattern'",
    ],
    [
      "an optional field for readers that was removed",
      paid({
        ...MONEY,
        properties: {
          total: { type: "integer", minimum: 0 },
          currency: { type: "string", enum: ["EUR", "USD"] },
        },
      }),
      "paid data.note was removed",
    ],
    [
      "a topic with different broker bindings",
      { withBindings: true },
      "topic commands has different broker bindings",
    ],
  ])("classifies the compatibility of %s as unclear", (_name, change, line) => {
    const before = payment(pay(money({ note: { type: "string", maxLength: 80, pattern: "^a" } })));
    const from = line.includes("pattern") ? before : payment();
    const found = compareDocuments(from, payment(change));
    expect(
      found.map((each) =>
        `${each.class}: ${each.about} ${each.path} ${each.what}`.replace(/ +/g, " "),
      ),
    ).toContain(`unclear: ${line}`);
    expect(countChanges(found)).toMatchObject({ breaking: 0 });
  });

  it("reports the path of a nested change, with the old and new values", () => {
    const nested = (price: JsonObject): JsonObject => ({
      type: "object",
      properties: { lines: { type: "array", items: { $ref: "#/definitions/line" } } },
      definitions: { line: { type: "object", properties: { price } } },
    });
    const [change, ...others] = compareDocuments(
      payment(pay(nested({ type: "number" }))),
      payment(pay(nested({ type: "integer" }))),
    );
    expect(others).toEqual([]);
    expect(change).toMatchObject({
      class: "breaking",
      about: "pay",
      direction: "receives",
      path: "data.lines[].price",
      what: "no longer allows type number",
      before: "number",
      after: "integer",
    });
  });

  it("terminates on recursive schemas", () => {
    const tree: JsonObject = {
      type: "object",
      properties: {
        left: { $ref: "#" },
        right: { $ref: "#" },
        up: { allOf: [{ $ref: "#" }] },
        down: { allOf: [{ $ref: "#" }] },
      },
    };
    const taller = { ...tree, required: ["left"] };
    const found = compareDocuments(payment(pay(tree)), payment(pay(taller)));
    expect(found).toContainEqual(
      expect.objectContaining({ path: "data.left", what: "is now required" }),
    );
    expect(found.length).toBeLessThan(10);
  });

  it("finds no changes between a document and itself, for any schema", () => {
    fc.assert(
      fc.property(fc.object({ maxDepth: 4 }), (schema) => {
        const document = payment(pay(JSON.parse(JSON.stringify(schema)) as JsonObject));
        expect(compareDocuments(document, document)).toEqual([]);
      }),
      { numRuns: 100 },
    );
  });
});
