import { expect, it, vi } from "vitest";
import type { BrokerDelivery } from "../brokers/broker.ts";
import { decodeJson, type JsonMapping } from "../brokers/json-mapping.ts";
import { memoryBroker } from "../brokers/memory/memory-broker.ts";
import { rawMessageOf, readArrival } from "../brokers/read-arrival.ts";
import { createEnvelope } from "../envelope/create-envelope.ts";
import { encodeEnvelope } from "../envelope/encode-envelope.ts";
import type { IntakeDefinition } from "../projects/intake.ts";
import { emptyMemoryStores } from "../testing/fixtures/stores/memory-contract-stores.ts";
import { createIntakeDecoder } from "./intake-decoder.ts";

type Consumers = Partial<Parameters<typeof createIntakeDecoder>[0]>;

const DATA = '{"orderId":12345678901234567890,"total":1.50}';
const ATTRIBUTES = { specversion: "1.0", id: "e1", source: "/till", type: "taken" };
const structured = (data = DATA, more = {}) => ({
  body: Buffer.from(`${JSON.stringify({ ...ATTRIBUTES, ...more }).slice(0, -1)},"data":${data}}`),
  headers: {},
});
const BINARY = {
  body: Buffer.from(DATA),
  headers: Object.fromEntries([
    ["content-type", "application/json"],
    ...Object.entries(ATTRIBUTES).map(([name, value]) => [`ce_${name}`, value]),
  ]),
};
const SUBJECT = "order-12345678901234567890";

const decoding = (subjectFrom: JsonMapping["subjectFrom"] = "/orderId") =>
  decodeJson({ subjectFrom, subjectPrefix: "order-", typeFrom: "/kind" });

async function fill(
  content: Parameters<typeof rawMessageOf>[0],
  decode: IntakeDefinition["decode"] = decoding(),
  project: Consumers = {},
) {
  const intake = { broker: memoryBroker(), from: "bus", decode };
  const decoder = createIntakeDecoder(
    { routes: [], ...project },
    intake,
    emptyMemoryStores().intake,
  );
  const delivery = { ...readArrival(content, decoder), raw: () => rawMessageOf(content) };
  const [filled] = await decoder.fillSubjects([delivery as unknown as BrokerDelivery]);
  return (filled as BrokerDelivery).envelope;
}

it.each<JsonMapping["subjectFrom"]>([
  "/orderId",
  "/data/orderId",
  (_, json) => (json as { orderId: string }).orderId,
  (_, json) => (json as { data: { orderId: string } }).data.orderId,
])("%s fills the subject in both modes, and changes nothing else", async (subjectFrom) => {
  for (const content of [structured(), BINARY]) {
    const envelope = await fill(content, decoding(subjectFrom));
    expect(envelope).toMatchObject({ ...ATTRIBUTES, subject: SUBJECT });
    expect(encodeEnvelope(envelope)).toContain(DATA);
  }
});

it("neither calls nor bypasses a decode of the application, which may change the subject", async () => {
  const decode = vi.fn(decoding());
  expect((await fill(structured(), (message) => decode(message))).subject).toBeUndefined();
  expect(decode).not.toHaveBeenCalled();
});

it("replaces only the generic type, by one from the data or by the fallback", async () => {
  const mapping = { subjectFrom: "/orderId", typeFrom: "/kind", type: "payments" };
  const decode = decodeJson({ ...mapping, genericType: "taken" });
  const paid = structured('{"orderId":1,"kind":"paid"}');
  expect(await fill(paid, decode)).toMatchObject({ id: "e1", type: "paid", subject: "1" });
  expect(await fill(BINARY, decode)).toMatchObject({ type: "payments", source: "/till" });
  expect((await fill(structured(DATA, { type: "own" }), decode)).type).toBe("own");
  expect((await fill(paid, decodeJson(mapping))).type).toBe("taken");
});

it("keeps the event's own subject", async () => {
  expect((await fill(structured(DATA, { subject: "own" }))).subject).toBe("own");
});

it.each<[string, Parameters<typeof fill>]>([
  ["the data lacks the field", [structured("{}")]],
  ["only the event itself has the field", [structured(), decoding("/id")]],
  ["the value is no valid subject", [structured('{"orderId":"a\\u0000"}')]],
  ["the value is too long", [structured(`{"orderId":"${"9".repeat(5_000)}"}`)]],
  ["decode skips it", [structured(), () => "skip"]],
  ["decode throws", [structured(), () => JSON.parse("")]],
  ["decode has no subjectFrom", [structured(), () => createEnvelope({ type: "t", subject: "x" })]],
  [
    "a route consumes it",
    [BINARY, decoding(), { routes: [{ topic: "bus", type: "taken", machine: "m" }] }],
  ],
  [
    "a relay consumes it",
    [BINARY, decoding(), { relays: [{ name: "r", topic: "bus", publish: async () => undefined }] }],
  ],
])("leaves a CloudEvent as it is if %s", async (_, given) => {
  const envelope = await fill(...given);
  expect([envelope.id, envelope.subject]).toEqual(["e1", undefined]);
});
