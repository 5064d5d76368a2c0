import { expect, it } from "vitest";
import { identifyKafkaRecord } from "./kafka-identity.ts";

function identify(prefix: string, fields: object): string | undefined {
  const rawHeaders = Object.entries(fields).map(
    ([name, value]) => [`${prefix}${name}`, value] as const,
  );
  return identifyKafkaRecord({ body: Buffer.alloc(0), headers: {}, rawHeaders, properties: {} });
}

it.each(["kafka_dlt-original-", "kafka_original-", "x-original-", "__connect.errors."])(
  "identifyKafkaRecord derives a record's id from the topic, partition and offset in its %s headers, ignoring the consumer group",
  (prefix) => {
    const position = { topic: "orders", partition: Buffer.alloc(4), offset: Buffer.from([0, 255]) };
    const billing = identify(prefix, { ...position, "consumer-group": "billing" });
    expect(billing).toEqual(expect.any(String));
    expect(identify(prefix, { ...position, "consumer-group": "mail" })).toBe(billing);
    for (const other of [
      { topic: "refunds" },
      { partition: "1" },
      { offset: Buffer.from([0, 254]) },
      { timestamp: "1" },
    ])
      expect(identify(prefix, { ...position, ...other })).not.toBe(billing);
    expect(identify(prefix, { topic: "orders", partition: "0" })).toBeUndefined();
  },
);
