import { expect, it } from "vitest";
import { decodeJson } from "../brokers/json-mapping.ts";
import { kafkaBroker } from "../brokers/kafka/kafka-broker.ts";
import { rabbitMqBroker } from "../brokers/rabbitmq/rabbitmq-broker.ts";
import { matchLines } from "../operations/words.ts";
import { defineProject } from "../projects/define-project.ts";
import { toBroker } from "../projects/intake.ts";
import { systemDocumentOf } from "../projects/project-documents.ts";
import { type Channel, documentOf } from "../testing/fixtures/asyncapi/plain-services.ts";
import { matchDocuments } from "./match-documents.ts";

// Defining a project contacts no broker.
const broker = rabbitMqBroker({ url: "amqp://127.0.0.1" });
const kafka = kafkaBroker({ url: "kafka://127.0.0.1:9092" });
const subjectFrom = "/orderId";
const byKey = decodeJson({ typeFrom: { property: "routingKey" }, subjectFrom });
const project = systemDocumentOf(
  defineProject({
    name: "shop",
    machines: [
      { logic: {}, chart: { id: "order", on: { placed: { meta: { publish: "paid" } } } } },
    ],
    routes: [{ topic: "partners", type: "placed", machine: "order" }],
    observers: [{ name: "bank", topic: "seen", types: ["card.charged"] }],
    intakes: [
      { broker, from: { queue: "shop.in" }, topic: "partners" },
      { broker, from: { exchange: "all", routingKey: "#" }, topic: "seen", decode: byKey },
      { broker, from: { exchange: "some", routingKey: "order.*" }, topic: "seen", decode: byKey },
      { broker, from: { exchange: "own", routingKey: "#" }, topic: "seen", decode: () => "skip" },
      {
        broker: kafka,
        from: { topic: "refunds" },
        topic: "seen",
        decode: decodeJson({ type: "refund.made", subjectFrom }),
      },
      {
        broker: kafka,
        from: { topic: "stock" },
        topic: "seen",
        decode: decodeJson({ typeFrom: "/meta/kind", subjectFrom }),
      },
      {
        broker: kafka,
        from: { topic: "mail" },
        topic: "seen",
        decode: decodeJson({ typeFrom: { header: "kind" }, subjectFrom }),
      },
    ],
    relays: [
      {
        name: "out",
        topic: "events",
        publish: toBroker(broker, { exchange: "bus", routingKey: "shop.{type}" }),
      },
    ],
  }),
);

const named = (name: string) => ({ messages: [{ name }] });
const kind = { properties: { kind: { const: "it.happened" } } };

it.each<[Channel["action"], string, string | undefined, Partial<Channel>, string[]]>([
  ["send", "shop.in", undefined, named("placed"), ["partners placed"]],
  ["receive", "shop.in", undefined, named("placed"), []],
  ["send", "partners", undefined, named("placed"), ["partners placed"]],
  ["send", "elsewhere", undefined, named("placed"), []],
  ["receive", "bus", undefined, named("paid"), ["events paid"]],
  ["receive", "shop.paid", undefined, named("paid"), ["events paid"]],
  ["receive", "shop.paid", "bus", {}, ["events paid"]],
  ["receive", "shop.*", "bus", {}, ["events paid"]],
  ["receive", "shop.paid", "another", {}, []],
  ["send", "a.b.c", "all", {}, ["seen a.b.c"]],
  ["receive", "a.b.c", "all", {}, ["seen a.b.c"]],
  ["send", "a.b.c", "another", {}, []],
  ["send", "a.b.c", undefined, {}, []],
  ["send", "card.charged", undefined, {}, ["seen card.charged"]],
  ["receive", "card.charged", undefined, { bindings: { amqp: { is: "queue" } } }, []],
  ["send", "order.placed", "some", {}, ["seen order.placed"]],
  ["send", "order.line.added", "some", {}, []],
  ["receive", "card.#", "all", {}, ["seen card.charged"]],
  ["receive", "card.{what}", "all", {}, ["seen card.charged"]],
  ["receive", "card.#", "some", {}, []],
  [
    "send",
    "order.{what}",
    "some",
    { parameters: { what: { enum: ["a", "b"] } } },
    ["seen order.a", "seen order.b"],
  ],
  ["send", "card.charged", "own", {}, ["seen card.charged"]],
  ["send", "card.lost", "own", named("CardLost"), ["seen CardLost"]],
  ["send", "stock", undefined, named("CardCharged"), ["seen card.charged"]],
  ["receive", "refunds", undefined, {}, ["seen refund.made"]],
  [
    "send",
    "refund-events",
    undefined,
    { bindings: { kafka: { topic: "refunds" } } },
    ["seen refund.made"],
  ],
  ["send", "refunds", "another", {}, []],
  [
    "send",
    "stock",
    undefined,
    { messages: [{ payload: { properties: { meta: kind } } }] },
    ["seen it.happened"],
  ],
  ["send", "mail", undefined, { messages: [{ headers: kind }] }, ["seen it.happened"]],
])(
  "a channel to %s at %s on the exchange %s, with %j, describes %j",
  (action, address, exchange, more, events) => {
    const document = documentOf([{ action, address, ...more }], exchange);
    const [service] = matchDocuments([{ name: "service", document }], [project]);
    expect(service?.messages[0]?.events.map(({ topic, type }) => `${topic} ${type}`)).toEqual(
      events,
    );
  },
);

it("reports how many messages have matched, and names the others", () => {
  const channels = ["order.placed", "stock.counted"].map((address) => ({
    action: "send" as const,
    address,
  }));
  const [service] = matchDocuments(
    [{ name: "service", document: documentOf(channels, "some") }],
    [project],
  );
  expect(service && matchLines(service).slice(0, 2)).toEqual([
    "Matched 1 of 2 messages to events: order.placed",
    "Not matched: Message1 at stock.counted",
  ]);
});

it.each([
  [
    {},
    [
      "Matched 0 of 1 message to events.",
      "Not matched: Made on channel 'refunds', which has no address",
    ],
  ],
  [
    { address: null },
    [
      "Matched 0 of 1 message to events.",
      "Not matched: Made on channel 'refunds', which has no address",
    ],
  ],
  [
    { bindings: { kafka: { topic: "refunds" } } },
    ["Matched 1 of 1 message to events: refund.made"],
  ],
  [
    { messages: {} },
    ["Matched nothing: no operation of the document sends or receives a message."],
  ],
])("reports on a channel without an address, with %j", (more, lines) => {
  const document = {
    channels: { refunds: { messages: { Made: {} }, ...more } },
    operations: { made: { action: "send", channel: { $ref: "#/channels/refunds" } } },
  };
  const [service] = matchDocuments([{ name: "service", document }], [project]);
  expect(service && matchLines(service).slice(0, 2)).toEqual(lines);
});

it("matches a wildcard, and a channel without an exchange, to what another document names", () => {
  const documents = [
    documentOf([{ action: "receive", address: "parcel.*" }], "all"),
    documentOf([{ action: "receive", address: "parcel.sent" }]),
    documentOf([{ action: "send", address: "parcel.sent" }], "all"),
  ].map((document, at) => ({ name: `service ${at}`, document }));
  for (const { passages } of matchDocuments(documents, [project]))
    expect(passages).toMatchObject([{ topic: "seen", type: "parcel.sent" }]);
});
