import { expect, it } from "vitest";
import type { RawMessage } from "../envelope/messages/raw-message.ts";
import type { DecodeMessage } from "./broker.ts";
import { decodeJson, findUndecodableSubject } from "./json-mapping.ts";
import type { MessageField } from "./message-field.ts";

const messageOf = (body: string, properties: RawMessage["properties"] = {}): RawMessage => ({
  body: Buffer.from(body),
  headers: { order: "2" },
  rawHeaders: [["order", "2"]],
  properties: { key: Buffer.from("1"), ...properties },
});
const mapping = (subjectFrom: MessageField) =>
  decodeJson({ typeFrom: "/type", subjectFrom, subjectPrefix: "order-" });

it.each<[string, MessageField, RawMessage, string | undefined]>([
  ["a key", { property: "key" }, messageOf("<a/>"), "order-1"],
  ["a tombstone's key", { property: "key" }, messageOf("", { isTombstone: true }), "order-1"],
  ["an oversized record's key", { property: "key" }, messageOf("x".repeat(101)), "order-1"],
  ["a header", { header: "order" }, messageOf("<a/>"), "order-2"],
  ["a body that lacks another field", "/id", messageOf('{"id":3}'), "order-3"],
  ["a body that is not JSON", "/id", messageOf("<a/>"), undefined],
  ["a function that throws", (_, json) => (json as { id: 1 }).id, messageOf("<a/>"), undefined],
])("findUndecodableSubject reads %s", (_, field, message, subject) => {
  expect(findUndecodableSubject(message, mapping(field), 100)).toBe(subject);
});

it("findUndecodableSubject sees through a function that calls decodeJson, but passes it no oversized message", () => {
  const json = mapping({ property: "key" });
  const decode: DecodeMessage = (message) => json(message);
  expect(findUndecodableSubject(messageOf("<a/>"), decode, 100)).toBe("order-1");
  expect(findUndecodableSubject(messageOf("<a/>"), decode, 3)).toBeUndefined();
});
