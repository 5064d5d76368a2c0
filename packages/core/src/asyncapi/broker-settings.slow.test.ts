import { Redis } from "ioredis";
import { createClient } from "redis";
import { describe, expect, it } from "vitest";
import { z } from "zod";
import { decodeJson } from "../brokers/json-mapping.ts";
import { rabbitMqBroker } from "../brokers/rabbitmq/rabbitmq-broker.ts";
import { redisStreamsBroker } from "../brokers/redis-streams/redis-streams-broker.ts";
import type { JsonObject, JsonValue } from "../kernel/json.ts";
import { defineProject } from "../projects/define-project.ts";
import { systemDocumentOf } from "../projects/project-documents.ts";
import { compileSchema } from "../schemas/compile-schema.ts";
import { partOf, resolved } from "../schemas/resolve-schema.ts";
import { configuredProject } from "../testing/fixtures/asyncapi/configured-project.ts";
import { compareDocuments } from "./compare-documents.ts";
import { withoutAccounts } from "./generated-servers.ts";
import { addressesOf, describeAddress } from "./message-addresses.ts";
import { outlineOf } from "./outline.ts";
import { validateAsyncapi } from "./validate-asyncapi.ts";

const documentOf = (...settings: Parameters<typeof configuredProject>) =>
  systemDocumentOf(configuredProject(...settings));
const document = documentOf();

/** The form in which a broker's channel carries a message. */
function formAt(channel: string, type: string, given = document): JsonObject {
  const links = Object.values(partOf(partOf(partOf(given.channels)[channel]).messages));
  return links.map((link) => partOf(resolved(given, link))).find(({ name }) => name === type) ?? {};
}

const accepts = (schema: JsonValue | undefined, value: JsonValue) =>
  compileSchema({ ...partOf(schema), components: partOf(document.components) })(value) ===
  undefined;

function sentencesOf(type: string): string[] {
  const message = outlineOf(document).messages.find((one) => one.type === type);
  return message ? addressesOf(document, message).map(describeAddress) : [];
}

describe("a document of brokers with settings that are not the default", () => {
  it("is valid, and has no credentials", async () => {
    expect(await validateAsyncapi(document)).toEqual([]);
    expect(JSON.stringify(document)).not.toMatch(/\bada\b|s3cret/);
  });

  it("states them with each address", () => {
    expect(sentencesOf("order.placed").slice(0, -1)).toEqual([
      "Send it to queue 'in' on amqp://rabbit. Virtual host 'shop'.",
      "Send it to topic 'in' on kafka://kafka:9092.",
      expect.stringContaining("nats://nats. JetStream domain 'hub'."),
      expect.stringMatching(
        /Account 210987654321. Region eu-west-1. The MessageGroupId is the subject,/,
      ),
      expect.stringContaining("redis://redis. Database 3. Field 'event'."),
    ]);
    expect(sentencesOf("charge")).toEqual([
      expect.stringContaining("on amqp://rabbit. Virtual host 'shop'."),
      expect.stringContaining("JetStream domain 'hub'."),
      expect.stringMatching(/queue 'out' .* The MessageGroupId is the subject,/),
      expect.stringContaining("The MessageGroupId is the subject's SHA-256"),
      expect.stringContaining("stream 'eu:out' on redis://{host}. Database 3."),
      expect.stringContaining("stream 'sagascope:all:{partition}/2' on redis://redis. Database 3."),
    ]);
  });

  it("can omit the AWS account, unless the project declares the server", () => {
    expect(JSON.stringify(withoutAccounts(document))).not.toContain("210987654321");
    const servers = { aws: { host: "sqs.example", protocol: "sqs" } };
    const declared = systemDocumentOf({ ...configuredProject(), documents: { servers } });
    expect(withoutAccounts(declared)).toEqual(declared);
  });

  it.each([{ vhost: "other" }, { database: 4 }, { account: "111111111111" }])(
    "differs after the change %j",
    (change) => {
      const classes = compareDocuments(document, documentOf(change)).map((one) => one.class);
      expect(new Set(classes)).toEqual(new Set(["unclear"]));
    },
  );
});

it("a layout has the database and key prefix of a Redis client, and no part of a password that is not escaped", () => {
  const url = "redis://127.0.0.1:1/5";
  for (const client of [createClient({ url }), new Redis(url, { lazyConnect: true })])
    expect(redisStreamsBroker({ client }).layoutOf?.("t").database).toBe(5);
  const prefixed = new Redis(url, { lazyConnect: true, keyPrefix: "eu:" });
  expect(redisStreamsBroker({ client: prefixed, shards: 1 }).layoutOf?.("t").addresses).toEqual([
    "eu:sagascope:t:0",
  ]);
  const brokers = [
    redisStreamsBroker({ url: "redis://ada:12/3456@redis" }),
    rabbitMqBroker({ url: "amqp://ada:12/3456@rabbit" }),
  ];
  for (const broker of brokers)
    expect(JSON.stringify(broker.layoutOf?.("t"))).not.toContain("3456");
});

it.each([
  ["guest:guest@127.0.0.1/team@prod", "team@prod"],
  ["guest:guest@rabbit:5672/team@prod", "team@prod"],
  ["guest:guest@rabbit/team%40prod", "team@prod"],
  ["rabbit/team@prod", "team@prod"],
  ["ada:12/34@rabbit/shop", "{vhost}"],
  ["ada:12?34@rabbit/shop", "{vhost}"],
  ["ada:p@ss/word@rabbit/shop", "{vhost}"],
])("the virtual host of amqp://%s is documented as %s", (url, vhost) => {
  expect(rabbitMqBroker({ url: `amqp://${url}` }).layoutOf?.("t").vhost).toBe(vhost);
});

describe("a schema that forbids other fields", () => {
  const strict = z.strictObject({ n: z.int(), meta: z.strictObject({}) });
  const projectOf = (schema: object, route: object = {}) =>
    defineProject({
      name: "strict",
      machines: [{ chart: { id: "m", initial: "a", states: { a: { on: { T: {} } } } } }],
      routes: [{ topic: "in", type: "T", machine: "m", keyFrom: "/data/meta/key", ...route }],
      schemas: { T: schema },
      intakes: [
        {
          broker: rabbitMqBroker({ url: "amqp://rabbit" }),
          from: { queue: "in" },
          topic: "in",
          decode: decodeJson({ typeFrom: "/kind", subjectFrom: "/who" }),
        },
      ],
    } as never);

  it.each([
    ["an object", strict],
    ["a union", z.union([strict, z.strictObject({ m: z.int(), meta: z.strictObject({}) })])],
  ])("allows the mapped fields in plain JSON, in %s", (_, schema) => {
    const given = systemDocumentOf(projectOf(schema));
    const { payload } = formAt("in.amqp", "T", given);
    const check = compileSchema({ ...partOf(payload), components: partOf(given.components) });
    const body = { n: 1, kind: "T", who: "a", meta: { key: "k" } };
    expect(check(body)).toBeUndefined();
    expect(check({ ...body, other: 1 })).toBeDefined();
    expect(check({ n: 1, kind: "T", meta: { key: "k" } })).toBeDefined();
  });

  it("is refused only if its route enforces it", () => {
    expect(() => projectOf(strict)).not.toThrow();
    expect(() => projectOf(z.object({ n: z.int() }), { validate: true })).not.toThrow();
    expect(() => projectOf(strict, { validate: true })).toThrow(
      /has 3 mistakes:\n.*'\/meta\/key'.*\n.*'\/kind'.*\n.*'\/who'/,
    );
  });
});

describe("a plain JSON message", () => {
  it("has only the bindings of the brokers that carry it", () => {
    expect(formAt("shop.commands.nats", "order.placed").bindings).toBeUndefined();
    const { bindings } = formAt("shop.commands.amqp", "order.placed");
    expect(Object.keys(partOf(bindings))).toEqual(["amqp"]);
  });

  const lines = [{ orderId: 7 }];
  const keyOf = (form: JsonObject) => form["x-sagascope-instance-keys"];

  it("requires the fields of its own intake's mapping, and of its instance key", () => {
    const { payload } = formAt("shop.commands.amqp", "order.placed");
    expect(accepts(payload, { cartId: "c", lines })).toBe(true);
    for (const body of [{ lines }, { cartId: "c" }, { cartId: "c", lines: [{}] }] as JsonObject[])
      expect(accepts(payload, body), JSON.stringify(body)).toBe(false);
    expect(accepts(formAt("shop.commands.kafka", "order.placed").payload, { lines })).toBe(true);
    const computed = formAt("shop.commands.nats", "order.placed");
    expect(accepts(computed.payload, { lines, kind: "order.placed" })).toBe(true);
    expect(accepts(computed.payload, { lines, kind: "other" })).toBe(false);
    expect(computed.headers).toMatchObject({ required: ["id"] });
  });

  it("requires its type only if that is not the mapping's default", () => {
    expect(accepts(formAt("shop.commands.kafka", "order.placed").headers, {})).toBe(true);
    const { headers } = formAt("shop.commands.kafka", "order.imported");
    expect([accepts(headers, {}), accepts(headers, { kind: "order.imported" })]).toEqual([
      false,
      true,
    ]);
  });

  it("names what selects the instance, or says that the application computes it", () => {
    expect(keyOf(formAt("shop.commands.amqp", "order.placed"))).toMatchObject([
      { machine: "order", location: "$message.payload#/lines/0/orderId" },
    ]);
    const bySubject = formAt(
      "shop.commands.amqp",
      "order.placed",
      documentOf({ keyFrom: "subject" }),
    );
    expect(keyOf(bySubject)).toMatchObject([
      { location: "$message.payload#/cartId", prefix: "cart-" },
    ]);
    expect(formAt("shop.commands.kafka", "order.imported").description).toContain(
      "The property 'key' selects the instance of order.",
    );
    const computed = formAt("shop.commands.nats", "order.imported");
    expect(keyOf(computed)).toBeUndefined();
    expect(computed.description).toContain("The event's subject is computed by the application.");
  });

  it("is not offered for a reply, which needs its requestid", () => {
    expect(formAt("shop.commands.nats", "charged").payload).toHaveProperty("allOf.1.required");
    expect(JSON.stringify(document)).not.toContain("charged as plain JSON");
  });

  it("breaks its producers if another field or prefix selects the instance", () => {
    const before = documentOf({ keyFrom: "subject" });
    for (const mapping of [{ subjectFrom: "/basketId" }, { subjectPrefix: "basket-" }])
      expect(compareDocuments(before, documentOf({ keyFrom: "subject", mapping }))).toContainEqual(
        expect.objectContaining({
          class: "breaking",
          about: "order.placed as plain JSON",
          what: "selects the instance of order by another field",
        }),
      );
  });

  it("does not break them if the intakes are declared in another order", () => {
    const changes = compareDocuments(document, documentOf({ isReversed: true }));
    expect(changes.filter((one) => one.class !== "compatible")).toEqual([]);
  });
});
