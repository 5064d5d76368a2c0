import { describe, expect, it } from "vitest";
import { serverOf } from "../brokers/broker-server.ts";
import { decodeJson, encodeJson } from "../brokers/json-mapping.ts";
import { natsBroker } from "../brokers/nats/nats-broker.ts";
import { rabbitMqBroker } from "../brokers/rabbitmq/rabbitmq-broker.ts";
import type { JsonObject } from "../kernel/json.ts";
import { defineProject } from "../projects/define-project.ts";
import { toBroker } from "../projects/intake.ts";
import { machineDocumentOf, systemDocumentOf } from "../projects/project-documents.ts";
import { followPointer } from "../schemas/resolve-schema.ts";
import { compareDocuments } from "./compare-documents.ts";
import { documentRecord } from "./document-record.ts";
import { withConsoleUrl, withoutBrokerHosts } from "./generated-servers.ts";
import { outlineOf } from "./outline.ts";
import { validateAsyncapi } from "./validate-asyncapi.ts";

const machine = {
  logic: {},
  chart: { id: "order", on: { "order.placed": { meta: { publish: "order.paid" } } } },
};

/** A project with RabbitMQ and NATS endpoints. Defining it contacts no broker. */
function shop({ host = "rabbit:5671", queue = "audit", exchange = "web-orders" } = {}) {
  const rabbit = rabbitMqBroker({ url: `amqps://ada:s3cret@${host}` });
  const nats = natsBroker({ url: "nats://t0ken@nats:4222" });
  const decode = decodeJson({ type: "order.placed", subjectFrom: "/id" });
  const encode = encodeJson({ type: "event-type" });
  const facts = { exchange: "facts", routingKey: "{type}" };
  return defineProject({
    name: "shop",
    topics: ["commands", "events"],
    machines: [machine],
    routes: [{ topic: "commands", type: "order.placed", machine: "order" }],
    schemas: { "order.placed": { type: "object", required: ["id"] } },
    intakes: [{ broker: rabbit, from: { exchange, routingKey: "new" }, topic: "commands", decode }],
    relays: [
      { name: "facts", topic: "events", publish: toBroker(rabbit, facts, { encode }) },
      { name: "audit", topic: "events", publish: toBroker(rabbit, { queue }) },
      { name: "nats", topic: "events", publish: toBroker(nats, { subject: "shop.{type}" }) },
    ],
  });
}

const document = machineDocumentOf(shop(), machine);
const at = (path: string) => followPointer(document, `#/${path}`);

describe("a project's AsyncAPI document", () => {
  it("lists the HTTP endpoint and the brokers, without credentials", () => {
    expect(document.servers).toMatchObject({
      http: { protocol: "http", description: expect.stringContaining("/api/events/commands") },
      amqp: { protocol: "amqps", host: "rabbit:5671" },
      nats: { protocol: "nats", host: "nats:4222" },
    });
    expect(JSON.stringify(document)).not.toMatch(/ada|s3cret|t0ken/);
    expect(at("channels/inbound/servers")).toEqual([{ $ref: "#/servers/http" }]);
    expect(at("channels/inbound.amqp/servers")).toEqual([{ $ref: "#/servers/amqp" }]);
  });

  it("can hide the broker hosts, and set the console's URL", () => {
    const shown = withConsoleUrl(withoutBrokerHosts(document), "https://sagas.example");
    expect(outlineOf(shown).servers.map(({ protocol, host }) => `${protocol} ${host}`)).toEqual([
      "https sagas.example",
      "amqps {host}",
      "nats {host}",
      "postgresql database",
    ]);
  });

  it("includes the names of the existing RabbitMQ exchanges and NATS subjects that the project uses", () => {
    expect(at("channels/inbound/bindings/amqp")).toMatchObject({
      is: "routingKey",
      exchange: { name: "web-orders" },
      "x-endpoints": [{ routingKey: "new", attributes: { subject: "body /id" } }],
    });
    expect(at("channels/outbound/bindings")).toMatchObject({
      amqp: { exchange: { name: "facts" } },
      nats: { "x-endpoints": [{ addresses: ["shop.{type}"] }] },
    });
  });

  it("has a channel with the real address for each intake and relay, with only the form that it carries", () => {
    const channels = Object.entries(document.channels as Record<string, JsonObject>);
    expect(
      channels.map(([key, { address, messages }]) => [
        key,
        address,
        ...Object.keys(messages ?? {}),
      ]),
    ).toEqual([
      ["inbound", "commands", "consume.order.placed", "consume.order.placed.json"],
      ["outbound", "events", "publish.order.paid", "publish.order.paid.json"],
      ["inbound.amqp", "new", "consume.order.placed.json"],
      ["outbound.amqp", "{type}", "publish.order.paid.json"],
      ["outbound.amqp-2", "audit", "publish.order.paid"],
      ["outbound.nats", "shop.{type}", "publish.order.paid"],
    ]);
    expect(at("channels/outbound.amqp/parameters/type/enum")).toEqual(["order.paid"]);
    expect(JSON.stringify(document.operations)).not.toContain("{type}");
  });

  it("describes a plain JSON message without a CloudEvents wrapper, and its outline lists both encodings as one message", () => {
    expect(at("components/messages/consume.order.placed.json")).toMatchObject({
      contentType: "application/json",
      payload: {
        allOf: [{ $ref: "#/components/schemas/order.placed.data" }, { required: ["id"] }],
      },
    });
    expect(at("components/messages/publish.order.paid.json/headers/properties")).toHaveProperty(
      "event-type",
    );
    expect(outlineOf(document).messages).toMatchObject([
      { type: "order.placed", plainJson: expect.stringContaining("exchange 'web-orders'") },
      { type: "order.paid", plainJson: expect.stringContaining("exchange 'facts'") },
    ]);
  });

  it("passes the official parser", async () => {
    for (const each of [document, withoutBrokerHosts(systemDocumentOf(shop()))])
      expect(await validateAsyncapi(each)).toEqual([]);
  });

  it("is unchanged by a different broker host when hashed or compared, but changed by a different exchange", () => {
    const moved = machineDocumentOf(shop({ host: "staging:5671" }), machine);
    const hashOf = (each: JsonObject) => documentRecord("machine", "order", each).contentHash;
    expect(compareDocuments(document, moved)).toEqual([]);
    expect(hashOf(moved)).toBe(hashOf(document));
    const renamed = machineDocumentOf(shop({ exchange: "orders" }), machine);
    expect(compareDocuments(document, renamed)).toMatchObject([
      { class: "unclear", about: "topic commands", after: expect.stringMatching(/ orders new$/) },
      { class: "compatible", about: "order.placed as plain JSON", what: "changed its summary" },
    ]);
  });
});

describe("documents of different formats", () => {
  const { "x-sagascope-format": _format, ...unmarked } = document;

  it.each([
    [3, { ...document, "x-sagascope-format": 3 }],
    [1, unmarked],
  ])("are not compared if Sagascope generated one in format %i", (format, former) => {
    expect(() => compareDocuments(former, document)).toThrow(
      `has format ${format} and cannot be compared with one of format 4`,
    );
    expect(() => compareDocuments(document, former)).toThrow("generate both with the same release");
    expect(compareDocuments(former, former)).toEqual([]);
  });

  it("are compared if one was written by hand", () => {
    const own = { asyncapi: "3.0.0", info: { title: "order", version: "1" } };
    expect(compareDocuments(document, own)).toContainEqual(
      expect.objectContaining({ class: "breaking", direction: "sends" }),
    );
  });
});

it("serverOf does not extract a host from a URL with an unescaped password", () => {
  expect(serverOf("rabbitmq", { url: "amqp://ada:12/34@rabbit" })?.host).toBeUndefined();
});
