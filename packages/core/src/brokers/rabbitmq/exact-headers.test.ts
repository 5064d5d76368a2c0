import type { ChannelModel, Message } from "amqplib";
import { expect, it } from "vitest";
import { exactHeaders, keepHeaderBytes } from "./exact-headers.ts";

/** A content header frame on channel 1, whose only header `n` is the 64-bit integer 1234567890123456789. */
const FRAME = Buffer.from(
  "0200010000001d003c0000000000000000000020000000000b016e6c112210f47de98115ce",
  "hex",
);

/** Receive that frame on a connection with these private fields. */
function receive(fields: object) {
  const headers = { n: Number(1234567890123456789n) };
  const connection = { ...fields, recvFrame: () => ({ channel: 1, id: 60, fields: { headers } }) };
  const check = keepHeaderBytes({ connection } as unknown as ChannelModel);
  connection.recvFrame();
  return { check, read: () => exactHeaders({ properties: { headers } } as unknown as Message) };
}

it.each([
  ["2.3.1", { rest: FRAME }],
  ["2.4.4", { unparsed: { bytes: FRAME } }],
])("exactHeaders reads the bytes where amqplib %s keeps them", (_, fields) => {
  const { check, read } = receive(fields);
  check();
  expect(read()).toEqual([["n", { "!": "int64", value: 1234567890123456789n }]]);
});

it.each([
  ["elsewhere", { buffer: FRAME }],
  ["without the current frame", { rest: FRAME.subarray(7) }],
])("exactHeaders never falls back to rounded values if amqplib keeps the bytes %s", (_, fields) => {
  const { check, read } = receive(fields);
  expect(check).toThrow("nothing is imported");
  expect(read).toThrow("nothing is imported");
});
