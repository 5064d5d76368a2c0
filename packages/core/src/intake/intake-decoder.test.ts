import { describe, expect, it } from "vitest";
import { decodeJson, type JsonMapping } from "../brokers/json-mapping.ts";
import { memoryBroker } from "../brokers/memory/memory-broker.ts";
import { rawMessageOf, readArrival } from "../brokers/read-arrival.ts";
import { fieldsOf } from "../dead-letters/configured-failure.ts";
import { replaceEnvelope } from "../envelope/create-envelope.ts";
import { encodeEnvelope } from "../envelope/encode-envelope.ts";
import { jsonLogger } from "../kernel/logger.ts";
import type { IntakeDefinition } from "../projects/intake.ts";
import { emptyMemoryStores } from "../testing/fixtures/stores/memory-contract-stores.ts";
import { createIntakeDecoder } from "./intake-decoder.ts";

type Consumers = Partial<Parameters<typeof createIntakeDecoder>[0]>;

const MAPPING = { subjectFrom: "/orderId", subjectPrefix: "order-", typeFrom: { header: "type" } };
const STOCK = '{"sku":"LAMP-2"}';
const INVOICE = '{"pattern":"invoice.issued","data":{"orderId":42,"pattern":"dots","total":1.50}}';

function open(decode: IntakeDefinition["decode"] = decodeJson(MAPPING), project: Consumers = {}) {
  const warnings: string[] = [];
  const decoder = createIntakeDecoder(
    { observers: [{ name: "shop", topic: "bus" }], routes: [], ...project },
    { broker: memoryBroker(), from: "bus", decode },
    emptyMemoryStores().intake,
    jsonLogger((line) => warnings.push(line)),
  );
  const read = (text: string, type = "stock.level") => {
    const result = readArrival({ body: Buffer.from(text), headers: { type } }, decoder);
    if (result.kind !== "envelope") return result.kind;
    const { envelope } = result;
    const [, data] = /"data":(.*)}$/.exec(encodeEnvelope(envelope)) ?? [];
    return { type: envelope.type, subject: envelope.subject, data };
  };
  return { decoder, read, warnings };
}

describe("NestJS's { pattern, data }", () => {
  const decoding = (mapping: Partial<JsonMapping>) => decodeJson({ ...MAPPING, ...mapping });

  it("is unwrapped if the subject is only inside, and its numbers keep their text", () => {
    expect(open(decoding({ typeFrom: "/pattern" })).read(INVOICE)).toEqual({
      ...{ type: "invoice.issued", subject: "order-42" },
      data: '{"orderId":42,"pattern":"dots","total":1.50}',
    });
  });

  it.each<JsonMapping["subjectFrom"]>([
    "/data/orderId",
    (_, json) => (json as { data: { orderId: number } }).data.orderId,
  ])("stays the data of a mapping that reads into it: %s", (subjectFrom) => {
    const body = Buffer.from(INVOICE);
    const event = decoding({ subjectFrom })(rawMessageOf({ body, headers: { type: "t" } }));
    expect(event).toMatchObject({ subject: "order-42", data: JSON.parse(INVOICE) });
  });

  it.each([
    [{ id: "request-1" }, true],
    [{ tenant: "t1" }, false],
    [{ id: "request-1", tenant: "t1" }, false],
  ])(
    "with %j is unwrapped by a decoder that falls back to the whole body: %s",
    (more, isUnwrapped) => {
      const [flat, nested] = [decoding({}), decoding({ subjectFrom: "/data/orderId" })];
      const body = { pattern: "asked", data: { orderId: 1 }, ...more };
      const { read } = open((message) => {
        try {
          return flat(message);
        } catch {
          return nested(message);
        }
      });
      expect(read(JSON.stringify(body))).toMatchObject({
        subject: "order-1",
        data: JSON.stringify(isUnwrapped ? body.data : body),
      });
    },
  );

  it("gives an imported dead letter its subject, and no other field", () => {
    const fields = fieldsOf(rawMessageOf({ body: Buffer.from(INVOICE), headers: {} }));
    expect(["/orderId", "/data/orderId"].map(fields.readSubject)).toEqual(["42", "42"]);
    expect(fields.read("/orderId")).toBeUndefined();
  });
});

describe("a message without a subject", () => {
  const stored = { type: "stock.level", subject: undefined, data: STOCK };
  const consumer = { name: "out", topic: "bus", publish: async () => {}, sink: async () => {} };

  it.each<[string, Consumers]>([
    ["nothing is consumed", {}],
    ["another type is routed", { routes: [{ topic: "bus", type: "other", machine: "m" }] }],
    ["another topic is relayed", { relays: [{ ...consumer, topic: "events" }] }],
    ["a feed has other types", { feeds: [{ ...consumer, types: ["other"] }] }],
  ])("is an event if %s", (_, project) => {
    expect(open(undefined, project).read(STOCK)).toEqual(stored);
  });

  it.each<[string, Consumers]>([
    ["its topic is not observed", { observers: [{ name: "shop", topic: "other" }] }],
    ["its type is routed", { routes: [{ topic: "bus", type: "stock.level", machine: "m" }] }],
    ["its topic is relayed", { relays: [consumer] }],
    ["a feed has its type", { feeds: [{ ...consumer, types: ["stock.level"] }] }],
  ])("is undecodable if %s", (_, project) => {
    expect(open(undefined, project).read(STOCK)).toBe("undecodable");
  });

  it("needs no id, unlike a message with a subject", () => {
    const { read } = open(decodeJson({ ...MAPPING, idFrom: "/id" }));
    expect([STOCK, '{"orderId":1}', "{"].map((text) => read(text))).toEqual([
      stored,
      "undecodable",
      "undecodable",
    ]);
  });

  it("passes through the application's own decode", () => {
    const json = decodeJson(MAPPING);
    const { read } = open((message) => {
      const event = json({ ...message });
      return event && replaceEnvelope(event, { type: "renamed" });
    });
    expect(read(STOCK)).toEqual({ ...stored, type: "renamed" });
  });

  it("does not hide a CloudEvent inside an SNS notification", () => {
    const event = { specversion: "1.0", id: "1", source: "/s", type: "inner", subject: "s-1" };
    const sns = { Type: "Notification", TopicArn: "arn", Message: JSON.stringify(event) };
    expect(open().read(JSON.stringify(sns))).toMatchObject({ type: "inner", subject: "s-1" });
  });

  it("is reported and logged once if it is the only kind, until a subject is found", async () => {
    const { decoder, read, warnings } = open();
    const counts: (number | undefined)[] = [];
    while (counts.length < 6) {
      const arrival = readArrival({ body: Buffer.from(STOCK), headers: { type: "t" } }, decoder);
      await decoder.requireSubjects(arrival.kind === "envelope" ? [arrival] : []);
      counts.push(decoder.report().withoutSubject);
    }
    expect(counts).toEqual([undefined, undefined, undefined, undefined, 5, 6]);
    expect(warnings).toEqual([expect.stringContaining("check its subjectFrom")]);
    read('{"orderId":1}');
    read(STOCK);
    expect(decoder.report()).toEqual({ hasFoundSubject: true });
  });
});
