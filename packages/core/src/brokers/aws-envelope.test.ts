import { describe, expect, it } from "vitest";
import { importedLetter } from "../dead-letters/imported-letter.ts";
import { createLetterCapture } from "../dead-letters/redacting-capture.ts";
import { encodeEnvelope } from "../envelope/encode-envelope.ts";
import { generateSealKey, parseSealKeys } from "../kernel/seal/seal-key-ring.ts";
import type { DeadLetterSourceDefinition } from "../projects/dead-letter-source.ts";
import { defineProject } from "../projects/define-project.ts";
import type { DecodeMessage } from "./broker.ts";
import { decodeJson, type JsonMapping } from "./json-mapping.ts";
import { readArrival } from "./read-arrival.ts";

const DATA = '{"orderId":"o-1","total":12345678901234567890}';
const EVENT = `{"specversion":"1.0","id":"e-1","source":"/shop","type":"placed","subject":"o-1","data":${DATA}}`;
const sns = (Message: string) =>
  JSON.stringify({
    Type: "Notification",
    MessageId: "sns-1",
    TopicArn: "arn:aws:sns:us-east-1:000000000000:orders",
    Message,
    MessageAttributes: { kind: { Type: "String", Value: "placed" } },
  });
const bridge = (detail: string) =>
  `{"version":"0","id":"eb-1","detail-type":"placed","source":"shop","detail":${detail}}`;

function read(body: string, decode?: DecodeMessage<"skip">) {
  const found = readArrival({ body: Buffer.from(body), headers: {} }, { decode });
  return found.kind === "envelope" ? encodeEnvelope(found.envelope) : found.kind;
}

function imported(body: string, settings: Partial<DeadLetterSourceDefinition> = {}) {
  const keys = parseSealKeys(`k1:${generateSealKey()}`);
  const message = { body: Buffer.from(body), headers: {}, rawHeaders: [], properties: {} };
  return importedLetter(
    { message, error: { name: "Error", message: "failed" } },
    {
      project: "ops",
      source: { name: "orders", ...settings },
      queue: { broker: "sqs", from: "dlq" },
      capture: createLetterCapture(defineProject({ name: "ops", topics: ["in"] }), keys),
      at: new Date(),
    },
  );
}

describe.each([
  ["an SNS notification", sns, { header: "kind" }],
  ["an EventBridge event", bridge, undefined],
  ["an EventBridge event sent through SNS", (text: string) => sns(bridge(text)), undefined],
])("%s", (_, wrap, typeFrom) => {
  it("gives an intake the CloudEvent in it, with its numbers as written", () => {
    expect(read(wrap(EVENT))).toBe(read(EVENT));
    expect(read(wrap(EVENT))).toContain(DATA);
    expect(read(wrap(DATA))).toBe("undecodable");
  });

  it("goes to the intake's own decode first", () => {
    expect(read(wrap(EVENT), () => "skip")).toBe("skipped");
  });

  it("gives decodeJson its content as the data", () => {
    const mapping = { subjectFrom: "/orderId", typeFrom: typeFrom ?? "/detail-type" };
    const event = read(wrap(DATA), decodeJson(mapping));
    expect(JSON.parse(event)).toMatchObject({ subject: "o-1", type: "placed" });
    expect(event).toContain(`"data":${DATA}`);
  });

  it("gives a dead letter the subject and type inside it", () => {
    const names = { subject: "o-1", eventType: "placed" };
    expect(imported(wrap(EVENT))).toMatchObject({ ...names, envelopeId: "e-1" });
    expect(imported(wrap(DATA), { subjectFrom: "/orderId", typeFrom })).toMatchObject(names);
  });
});

it("decodeJson keeps the whole envelope as the data if its mapping is written for that", () => {
  const decode = decodeJson({ subjectFrom: "/detail/orderId", typeFrom: "/detail-type" });
  expect(read(bridge(DATA), decode)).toContain(`"data":${bridge(DATA)}`);
});

describe("the event id that decodeJson gives a message from SQS", () => {
  const PAYMENT = '{"id":"pay-1","orderId":"o-1"}';
  const NESTED = sns(bridge(PAYMENT));
  const CLOUD_EVENT = { subjectFrom: "/subject", idFrom: "/id" };

  it.each<[string, string, string, Partial<JsonMapping>]>([
    ["sns-1", "an SNS notification", sns(PAYMENT), {}],
    ["sns-1", "a notification that is kept whole", sns("text"), { subjectFrom: "/TopicArn" }],
    ["sns-1", "a subject from a function", sns(PAYMENT), { subjectFrom: () => "o-1" }],
    ["eb-1", "an EventBridge event, also in a raw SNS delivery", bridge(PAYMENT), {}],
    ["eb-1", "an event that is kept whole", bridge(PAYMENT), { subjectFrom: "/detail/orderId" }],
    ["eb-1", "an event sent through SNS", NESTED, {}],
    ["sns-1", "an event without an id, sent through SNS", NESTED.replace("eb-1", ""), {}],
    ["sqs-1", "an event without an id", bridge(PAYMENT).replace('"id":"eb-1",', ""), {}],
    ["sqs-1", "a raw SNS delivery", PAYMENT, {}],
    ["pay-1", "/id in a raw SNS delivery", PAYMENT, { idFrom: "/id" }],
    ["pay-1", "/id in a notification", sns(PAYMENT), { idFrom: "/id" }],
    ["eb-1", "/id in an event", bridge(PAYMENT), { idFrom: "/id" }],
    ["eb-1", "/id in an event sent through SNS", NESTED, { idFrom: "/id" }],
    ["e-1", "/id in an event that holds a CloudEvent", bridge(EVENT), CLOUD_EVENT],
    ["pay-1", "/detail/id in an event", bridge(PAYMENT), { idFrom: "/detail/id" }],
    ["pay-1", "/detail/id in an event sent through SNS", NESTED, { idFrom: "/detail/id" }],
    ["o-1", "another field of the detail", NESTED, { idFrom: "/orderId" }],
    ["sns-1", "/MessageId", NESTED, { idFrom: "/MessageId" }],
    ["sqs-1", "the property MessageId", NESTED, { idFrom: { property: "MessageId" } }],
  ])("is %s for %s", (id, _, body, mapping) => {
    const decode = decodeJson({ type: "paid", subjectFrom: "/orderId", ...mapping });
    const properties = { MessageId: "sqs-1" };
    const message = { body: Buffer.from(body), headers: {}, rawHeaders: [], properties };
    expect(decode(message)).toMatchObject({ id });
  });
});
