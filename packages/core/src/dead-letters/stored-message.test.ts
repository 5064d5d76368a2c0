import { expect, it } from "vitest";
import type { RawMessage } from "../envelope/messages/raw-message.ts";
import { packMessage, unpackMessage } from "./stored-message.ts";

it.each(["", "00ff80", "efbbbf7b7d", "eda080", "e282ac"])(
  "packMessage and unpackMessage preserve the body 0x%s and the order and types of the headers",
  (hex) => {
    const body = Buffer.from(hex, "hex");
    const origin = { broker: "rabbitmq", from: "orders" };
    const message: RawMessage = {
      body,
      headers: { n: "1" },
      rawHeaders: [
        ["n", "1"],
        ["n", 1],
        ["n", 2n ** 63n],
        ["__proto__", body],
        ["x-death", [{ number: "1", at: null, is: true, rate: Number.NaN }]],
      ],
      properties: { key: body, priority: 4 },
    };
    expect(unpackMessage(packMessage(origin, message))).toEqual({ origin, message });
  },
);

it.each([-0, 0, Number.NaN, Number.POSITIVE_INFINITY, Number.NEGATIVE_INFINITY])(
  "packMessage and unpackMessage preserve %d in a float and a double header",
  (value) => {
    const rawHeaders = ["float", "double"].map((type) => [type, { "!": type, value }] as const);
    const message = { body: Buffer.alloc(0), headers: {}, rawHeaders, properties: {} };
    const packed = packMessage({ broker: "rabbitmq", from: "orders" }, message);
    expect(unpackMessage(packed).message.rawHeaders).toEqual(rawHeaders);
  },
);

it.each([
  ["text", Buffer.from('ab"€\\\n😀\u007f\u2028'.repeat(20_000))],
  ["binary", Buffer.alloc(200_000, "00ff80c3e2", "hex")],
])("packMessage and unpackMessage preserve a %s body of many pieces", (_, body) => {
  const message = { body, headers: {}, rawHeaders: [], properties: {} };
  const packed = packMessage({ broker: "rabbitmq", from: "bestellungen-ü" }, message);
  expect(body.equals(unpackMessage(packed).message.body)).toBe(true);
});
