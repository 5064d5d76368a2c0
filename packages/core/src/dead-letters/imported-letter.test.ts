import { expect, it } from "vitest";
import { type FailedMessage, MARKER_HEADER } from "../brokers/dead-letter-queue.ts";
import { unseal } from "../kernel/seal/seal.ts";
import { generateSealKey, parseSealKeys } from "../kernel/seal/seal-key-ring.ts";
import type { DeadLetterSourceDefinition } from "../projects/dead-letter-source.ts";
import { importedLetter, markerOf } from "./imported-letter.ts";
import { createLetterCapture } from "./redacting-capture.ts";
import { unpackMessage } from "./stored-message.ts";

const keys = parseSealKeys(`k1:${generateSealKey()}`);

function imported(
  body: string | Buffer,
  headers: Record<string, string> = {},
  failure: Partial<FailedMessage> = {},
  settings: Partial<DeadLetterSourceDefinition> = {},
) {
  const message = {
    body: Buffer.from(body),
    headers,
    rawHeaders: Object.entries(headers),
    properties: {},
  };
  return importedLetter(
    { message, origin: "billing", error: { name: "Error", message: "failed" }, ...failure },
    {
      ...{ project: "ops", source: { name: "dlq", ...settings }, at: new Date() },
      queue: { broker: "rabbitmq", from: "dlq" },
      capture: createLetterCapture({ machines: [] }, keys),
    },
  );
}

it("a marker joins only the body and destination that it was made for", () => {
  const first = imported("a");
  const marked = { [MARKER_HEADER]: markerOf({ ...first, occurrences: 1 }) };
  expect(imported("a", marked).workKey).toBe(first.workKey);
  expect(imported("a", marked, { origin: undefined }).workKey).toBe(first.workKey);
  const others = [imported("a"), imported("b", marked), imported("a", marked, { origin: "mail" })];
  expect(new Set([first, ...others].map(({ workKey }) => workKey)).size).toBe(4);
});

it("masks a secret of the body where an exception quotes it", () => {
  const text = "cannot log in with hunter22";
  const letter = imported(
    '{"password":"hunter22"}',
    { "MT-Fault-Message": text, authorization: "Bearer abcdef123456" },
    { error: { name: "Error", message: text, stack: text } },
  );
  expect(JSON.stringify({ ...letter, sealed: undefined })).not.toMatch(/hunter22|abcdef/);
  expect(letter.redactedPaths.toSorted()).toEqual([
    "/body/password",
    "/headers/MT-Fault-Message",
    "/headers/authorization",
  ]);
});

it.each([
  ["NUL and half a surrogate pair", '{"id":"a\\u0000\\ud800\\\\u0000"}'],
  ["a long subject", JSON.stringify({ id: "😀".repeat(5_000) })],
  ["deep nesting", "[".repeat(20_000) + "]".repeat(20_000)],
  ["no body", ""],
  ["bytes", Buffer.from([0xff, 0])],
])("seals a message with %s, and shows only what PostgreSQL can store", (_, body) => {
  const error = { name: "E\0", message: "\ud800" };
  const { sealed = Buffer.alloc(0), ...shown } = imported(
    body,
    { "a\0": "\0" },
    { error },
    { subjectFrom: "/id" },
  );
  JSON.stringify(shown, (key, value) => {
    expect(`${key}${typeof value === "string" ? value : ""}`).not.toMatch(/\0|\p{Cs}/u);
    return value;
  });
  expect(Buffer.byteLength(shown.subject)).toBeLessThan(2_048);
  expect(unpackMessage(unseal(keys, sealed, shown.id)).message.body).toEqual(Buffer.from(body));
});

it("finds the subject and correlation id where the settings say, or in a CloudEvent", () => {
  const settings = {
    subjectFrom: "/id",
    correlationIdFrom: { header: "X-Trace" },
    typeFrom: () => JSON.parse("{"),
  };
  expect(imported('{"id":12345678901234567890}', { "x-trace": "t" }, {}, settings)).toMatchObject({
    ...{ subject: "12345678901234567890", correlationId: "t", eventType: "" },
  });
  expect(imported('{"specversion":"1.0","id":"e","type":"t","subject":"s"}')).toMatchObject({
    ...{ subject: "s", eventType: "t", envelopeId: "e" },
  });
});
