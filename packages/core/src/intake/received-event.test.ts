import { expect, it } from "vitest";
import { createEnvelope } from "../envelope/create-envelope.ts";
import type { RawMessage } from "../envelope/messages/raw-message.ts";
import { receivedEventOf } from "./received-event.ts";

const SENT_MS = Date.UTC(2026, 0, 31);

it.each<[string, RawMessage["properties"], number | undefined]>([
  ["a Kafka record", { offset: 0, timestamp: SENT_MS }, SENT_MS],
  ["a record without a timestamp", { offset: 0, timestamp: -1 }, undefined],
  ["a record whose timestamp is no date", { offset: 0, timestamp: SENT_MS * 1e6 }, undefined],
  ["an AMQP message, whose timestamp is in seconds", { timestamp: SENT_MS / 1_000 }, undefined],
])("the time at which %s was sent", (_, properties, sentAtMs) => {
  const envelope = createEnvelope({ type: "t", source: "/s" });
  const body = new Uint8Array();
  const raw = () => ({ body, headers: {}, rawHeaders: [], properties });
  const event = receivedEventOf("bus", { envelope, body, isStructured: false, raw });
  expect(event.sentAtMs).toBe(sentAtMs);
});
