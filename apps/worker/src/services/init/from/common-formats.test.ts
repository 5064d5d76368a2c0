import { decodeJson } from "@sagascope/core";
import type { Sample } from "@sagascope/core/internal";
import { describe, expect, it } from "vitest";
import { eventOf } from "./read-event.ts";
import { configure, sample } from "./testing/configure.ts";
import { FORMAT_LINES } from "./testing/format-lines.ts";

type Write = (id: number, name: string) => Sample;

const order = { subjectFrom: "/orderId", subjectPrefix: "order-" };
const key = (json: unknown) => ({ key: Buffer.from(JSON.stringify(json)) });
const withSchema = (payload: string) => ({ schema: { type: "string", optional: false }, payload });

/** Each row of the guide's table, a message as that framework writes it, and the type of its `Paid` event. */
const FORMATS: readonly (readonly [
  row: string,
  write: Write,
  type: string,
  edit?: (line: string) => string,
])[] = [
  [
    "Spring, a class per event",
    (orderId, name) =>
      sample(
        "shop",
        { orderId },
        {
          headers: { __TypeId__: `com.shop.${name}`, "content-type": "application/json" },
          properties: { routingKey: "orders" },
        },
      ),
    "com.shop.Paid",
  ],
  [
    "Spring, one class with a status",
    (id, name) =>
      sample(
        "orders",
        { id, customerId: 7, status: name.toUpperCase() },
        {
          headers: { __TypeId__: "com.shop.Order" },
          properties: { key: Buffer.from([0, 0, 0, 0, 0, 0, 0, id]) },
        },
      ),
    "PAID",
  ],
  [
    "NestJS on RabbitMQ",
    (orderId, pattern) =>
      sample("shop", { pattern, data: { orderId } }, { properties: { routingKey: pattern } }),
    "Paid",
  ],
  ["NestJS on Kafka", (orderId, pattern) => sample(pattern, { orderId }), "Paid"],
  [
    "MassTransit",
    (orderId, name) =>
      sample(
        `Shop:${name}`,
        {
          messageId: `m-${name}-${orderId}`,
          conversationId: `c-${orderId}`,
          sourceAddress: "rabbitmq://localhost/checkout",
          messageType: [`urn:message:Shop:${name}`, "urn:message:Shop:IEvent"],
          message: { orderId },
          headers: {},
          host: { machineName: "web", processId: 7 },
        },
        {
          headers: { "content-type": "application/vnd.masstransit+json" },
          properties: { routingKey: "" },
        },
      ),
    "urn:message:Shop:Paid",
  ],
  [
    "NServiceBus",
    (id, name) =>
      sample(`Shop:${name}`, Buffer.from(`\uFEFF{"OrderId":${id}}`), {
        headers: {
          "NServiceBus.EnclosedMessageTypes": `Shop.${name}, Shop, Version=1.0.0.0, Culture=neutral, PublicKeyToken=null`,
          "NServiceBus.ConversationId": `c-${id}`,
          "NServiceBus.MessageIntent": "Publish",
        },
        properties: { routingKey: "", type: `Shop.${name}` },
      }),
    "Shop.Paid",
  ],
  [
    "CloudEvents",
    (orderId, type) =>
      sample("events", {
        specversion: "1.0",
        id: type + orderId,
        source: "/checkout",
        type,
        data: { orderId },
      }),
    "Paid",
  ],
  [
    "CloudEvents",
    (orderId, type) =>
      sample(
        "events",
        { orderId },
        {
          headers: {
            ce_specversion: "1.0",
            ce_id: type + orderId,
            ce_source: "/checkout",
            ce_type: type,
            "content-type": "application/json",
          },
        },
      ),
    "Paid",
  ],
  [
    "Dapr",
    (orderId, name) =>
      sample(name === "Paid" ? "payment.captured" : name, {
        ...{ specversion: "1.0", id: name + orderId, source: "checkout" },
        ...{ type: "com.dapr.event.sent", data: { orderId } },
      }),
    "payment.captured",
  ],
  [
    "Debezium outbox",
    (id, eventType) =>
      sample("outbox.event.order", JSON.stringify({ id }), {
        headers: { id: eventType + id, eventType },
        properties: key(`${id}`),
      }),
    "Paid",
  ],
  [
    "Debezium outbox",
    (id, eventType) =>
      sample("outbox.event.order", withSchema(JSON.stringify({ id })), {
        headers: { id: eventType + id, eventType },
        properties: key(withSchema(`${id}`)),
      }),
    "Paid",
    (line) => line.replace("properties.key))", "$&.payload"),
  ],
  [
    "Schema Registry, JSON Schema",
    (orderId, type) =>
      sample("orders", Buffer.from(`\0\0\0\0\x07${JSON.stringify({ type, orderId })}`)),
    "Paid",
  ],
];

it("every line of the guide's table has a message", () => {
  expect(new Set(FORMATS.map(([row]) => row))).toEqual(new Set(FORMAT_LINES.keys()));
});

describe.each(FORMATS.map(([row, write, type, edit = String]) => ({ row, write, type, edit })))(
  "$row",
  ({ row, write, type, edit }) => {
    const expected = { subject: "order-42", type };

    it("is read by the guide's line", () => {
      const line = edit(FORMAT_LINES.get(row) ?? "");
      const decode = new Function("decodeJson", "order", `return ${line}`)(decodeJson, order);
      expect(eventOf(write(42, "Paid"), decode)).toMatchObject(expected);
    });

    it("is recognised by init", () => {
      const samples = [1, 2, 3].flatMap((id) =>
        ["Placed", "Paid", "Shipped"].map((name) => write(id, name)),
      );
      expect(configure(samples).read(write(42, "Paid"))).toMatchObject(expected);
    });
  },
);
