import { expect, it } from "vitest";
import { causeOf } from "../../dead-letters/cause.ts";
import { importedLetter } from "../../dead-letters/imported-letter.ts";
import { createLetterCapture } from "../../dead-letters/redacting-capture.ts";
import type { RawHeaders, RawMessage } from "../../envelope/messages/raw-message.ts";
import { generateSealKey, parseSealKeys } from "../../kernel/seal/seal-key-ring.ts";
import { BrokerAddressMissingError } from "../errors.ts";
import { textHeaders } from "../raw-headers.ts";
import { kafkaFailure } from "./kafka-failure.ts";
import { KAFKA_FAILURE_HEADERS } from "./kafka-failure-headers.ts";
import { identifyKafkaRecord } from "./kafka-identity.ts";
import { kafkaOrigins } from "./kafka-origin.ts";

const capture = createLetterCapture({ machines: [] }, parseSealKeys(`k1:${generateSealKey()}`));

function record(rawHeaders: RawHeaders, key?: Buffer): RawMessage {
  const properties = { key, timestamp: 5_000 };
  return { body: Buffer.from("{}"), rawHeaders, headers: textHeaders(rawHeaders), properties };
}

function prefixed(prefix: string, fields: Record<string, string | Buffer>): RawHeaders {
  return Object.entries(fields).map(([name, value]) => [`${prefix}${name}`, Buffer.from(value)]);
}

function imported(message: RawMessage) {
  const queue = { broker: "kafka", from: "dlt" };
  const context = { project: "ops", source: { name: "dlt" }, queue, capture, at: new Date() };
  return importedLetter({ ...kafkaFailure(message, "dlt"), message }, context);
}

const spring = (prefix: string, topic: string): RawHeaders =>
  prefixed(prefix, {
    "exception-message": `failed in ${topic}`,
    "original-topic": topic,
    "original-partition": Buffer.from([0, 0, 0, topic.length]),
    "original-offset": Buffer.from([0, 0, 0, 0, 0, 0, 3, 232]),
  });

const quarkus = (prefix: string, topic: string, cause = {}): RawHeaders =>
  prefixed(prefix, {
    "exception-class-name": "shop.NoPrice",
    reason: `failed in ${topic}`,
    ...cause,
    ...{ topic, partition: "5", offset: "0" },
  });

it.each([
  ["kafka_", "kafka_dlt-"],
  ["kafka_dlt-", "kafka_"],
  ["kafka_dlt-", "kafka_dlt-"],
  ["kafka_", "x-"],
])("forwarded %s headers do not hide the failure in later %s headers", (forwarded, own) => {
  const message = record([...spring(forwarded, "carts"), ...spring(own, "parcels")]);
  expect(kafkaFailure(message, "dlt")).toMatchObject({
    origin: "parcels",
    partition: 7,
    error: { message: "failed in parcels" },
  });
  expect(identifyKafkaRecord(message)).toBe(identifyKafkaRecord(record(spring(own, "parcels"))));
});

it.each([
  ["carts-dlt", "kafka_", "carts"],
  ["shared-dlt", "kafka_", "carts"],
  ["parcels-dlt", "kafka_dlt-", "carts"],
  ["parcels-dlt", "kafka_", undefined],
])("a record in %s whose %s headers name carts is replayed to %s", async (dlt, prefix, origin) => {
  const partitionsOf = async (topic: string) => {
    if (topic === "shared") throw new BrokerAddressMissingError("kafka", topic);
    return 1;
  };
  const { doubtsOrigin, findOrigin } = kafkaOrigins({ partitionsOf }, dlt);
  const message = record(spring(prefix, "carts"));
  expect([await doubtsOrigin(message), await findOrigin(message)]).toEqual([true, origin]);
});

it("a Kafka Streams dead letter has an error and an origin, but no failure time", () => {
  const headers = prefixed("__streams.errors.", {
    exception: "a.SerializationException",
    message: "cannot read",
    stacktrace: "a.SerializationException: cannot read\n\tat a.B\nCaused by: b.Eof: cut off\n",
    ...{ topic: "orders", partition: "5", offset: "0" },
  });
  expect(kafkaFailure(record(headers), "dlt")).toMatchObject({
    origin: "orders",
    partition: 5,
    failedAt: undefined,
    error: { name: "a.SerializationException", cause: { name: "b.Eof", message: "cut off" } },
  });
  expect(headers.filter(([name]) => !KAFKA_FAILURE_HEADERS.test(name))).toEqual([]);
});

it.each([
  ["dead-letter-", "newer"],
  ["delayed-retry-", "older"],
])("Quarkus's %s headers give the newest error, and the %s topic as origin", (prefix, origin) => {
  const cause = { "cause-class-name": "java.io.IOException", cause: "no route" };
  const older = quarkus(prefix, "older", cause);
  const headers = [...quarkus(prefix, "newer"), ...older];
  const failure = kafkaFailure(record(headers), "dlt");
  expect(failure).toMatchObject({ origin, partition: 5, failedAt: new Date(5_000) });
  expect(failure.error).toEqual({ name: "shop.NoPrice", message: "failed in newer" });
  expect(imported(record(older)).causeTitle).toBe("shop.NoPrice: failed in older: no route");
  expect(headers.filter(([name]) => !KAFKA_FAILURE_HEADERS.test(name))).toEqual([]);
});

it("a record has no origin if the order of its headers cannot tell which of two failures is the latest", () => {
  const message = record([...quarkus("dead-letter-", "parcels"), ...spring("kafka_dlt-", "carts")]);
  expect(kafkaFailure(message, "dlt").origin).toBeUndefined();
  expect(identifyKafkaRecord(message)).toBeUndefined();
});

it("Spring's failures are grouped by root cause within their existing family, and a cut stack keeps that cause", () => {
  const wrapper = "Listener method 'public void shop.Orders.on(java.lang.String)' threw exception";
  const error = { name: "java.lang.RuntimeException", message: `${wrapper}; could not save` };
  const frames = "\tat a.Container.run(Container.java:1)\n".repeat(200);
  const failedWith = (...roots: string[]) => {
    const causes = [`${error.name}: could not save`, ...roots];
    const headers = prefixed("kafka_dlt-exception-", {
      "cause-fqcn": error.name,
      message: error.message,
      stacktrace: [`a.Wrapper: ${wrapper}`, ...causes].join(`\n${frames}Caused by: `),
    });
    return imported(record(headers));
  };
  const refused = failedWith("java.net.ConnectException: Connection refused");
  const duplicate = failedWith("java.sql.SQLException: duplicate key");
  expect(refused.causeTitle).toBe("java.lang.RuntimeException: could not save: Connection refused");
  expect(refused.fingerprint).not.toBe(duplicate.fingerprint);
  const { stack = "" } = refused.errors[0] ?? {};
  expect(stack).toMatch(
    /^a\.Wrapper.*Caused by: java\.net\.ConnectException: Connection refused$/s,
  );
  expect(stack.length).toBeLessThanOrEqual(4_000);

  const former = causeOf({ consumer: "dlt", reason: "imported", eventType: "", error }).fingerprint;
  expect(failedWith().fingerprint).toBe(former);
  expect(refused.fingerprint.split(".")[0]).toBe(former.split(".")[0]);
});

it.each([
  [Buffer.from("account-1"), "account-1"],
  [Buffer.from("00000000000003e8", "hex"), "0x00000000000003e8"],
  [Buffer.from("00000001", "hex"), "0x00000001"],
])("the key %j gives the subject %s, by which a bulk replay keeps the order", (key, subject) => {
  expect(imported(record([], key)).subject).toBe(subject);
});

it("Spring's binary headers are shown as numbers", () => {
  const headers = [
    ...spring("kafka_dlt-", "carts"),
    ...prefixed("x-original-", { offset: "1024" }),
  ];
  expect(imported(record(headers)).envelope).toMatchObject({
    headers: {
      "kafka_dlt-original-partition": 5,
      "kafka_dlt-original-offset": 1_000,
      "x-original-offset": "1024",
    },
  });
});
