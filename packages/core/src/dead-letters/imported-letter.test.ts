import { deflateSync, gzipSync } from "node:zlib";
import { expect, it } from "vitest";
import { type FailedMessage, MARKER_HEADER } from "../brokers/dead-letter-queue.ts";
import { systemClock } from "../kernel/clock.ts";
import { unseal } from "../kernel/seal/seal.ts";
import { generateSealKey, parseSealKeys } from "../kernel/seal/seal-key-ring.ts";
import { planLetterCommand } from "../operations/letters/plan-letter-command.ts";
import type { DeadLetterSourceDefinition } from "../projects/dead-letter-source.ts";
import { emptyMemoryStores } from "../testing/fixtures/stores/memory-contract-stores.ts";
import { EXPANDED_BYTES_MAX } from "./body-encoding.ts";
import { importedLetter } from "./imported-letter.ts";
import { createLetterCapture } from "./redacting-capture.ts";
import { markerOf } from "./replay-marker.ts";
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
      project: "ops",
      source: { name: "dlq", ...settings },
      at: new Date(),
      queue: { broker: "rabbitmq", from: "dlq" },
      capture: createLetterCapture({ machines: [] }, keys),
    },
  );
}

it("importedLetter matches a replayed message that fails again to its dead letter only if the body and destination are unchanged", () => {
  const first = imported("a");
  const marked = { [MARKER_HEADER]: markerOf({ ...first, occurrences: 1 }) };
  expect(imported("a", marked).workKey).toBe(first.workKey);
  expect(imported("a", marked, { origin: undefined }).workKey).toBe(first.workKey);
  const others = [imported("a"), imported("b", marked), imported("a", marked, { origin: "mail" })];
  expect(new Set([first, ...others].map(({ workKey }) => workKey)).size).toBe(4);
});

it("a replay report masks secrets from the message's body, headers or edits that appear in error messages", async () => {
  const text = "rejected Zq-body and Zq-header";
  const letter = imported(
    '{"password":"Zq-body"}',
    { "x-api-key": "Zq-header", "x-reason": text },
    { error: { name: "Error", message: text, stack: text } },
  );
  const send = () => Promise.reject(new Error(`${text} and Zq-edit`));
  const planReplay = async (message: unknown, destination: string) => ({
    message,
    destination,
    warnings: [],
    send,
  });
  const { report, commit } = await planLetterCommand(
    {
      commands: emptyMemoryStores().commands,
      facts: { letter: { ...letter, occurrences: 1 } },
      keys,
      env: { clock: systemClock, capture: createLetterCapture({ machines: [] }, keys) },
      findSource: () => ({
        source: { name: "dlq" },
        queue: { kind: "rabbitmq", name: "dlq", planReplay },
      }),
    } as never,
    {
      id: "c-1",
      kind: "replay",
      dryRun: false,
      reason: "fixed",
      target: {},
      parameters: { edit: [{ op: "replace", path: "/body/password", value: "Zq-edit" }] },
    } as never,
  );
  expect(report.error?.message).toContain("(rejected *** and *** and ***)");
  expect(JSON.stringify([letter, report, commit])).not.toContain("Zq-");
});

it("importedLetter masks a secret from the message body that also appears in the exception text", () => {
  const text = "cannot log in with hunter22";
  const letter = imported(
    '{"password":"hunter22"}',
    { "MT-Fault-Message": text, authorization: "Bearer abcdef123456" },
    { error: { name: "Error", message: text, stack: text } },
  );
  expect(JSON.stringify({ ...letter, sealed: undefined })).not.toMatch(/hunter22|abcdef123456/);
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
])(
  "importedLetter encrypts a message with %s without altering it, and keeps its displayed copy storable in PostgreSQL",
  (_, body) => {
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
  },
);

it("importedLetter reads the subject and correlation id from the configured fields, or from a CloudEvent", () => {
  const settings = {
    subjectFrom: "/id",
    correlationIdFrom: { header: "X-Trace" },
    typeFrom: () => JSON.parse("{"),
  };
  expect(imported('{"id":12345678901234567890}', { "x-trace": "t" }, {}, settings)).toMatchObject({
    subject: "12345678901234567890",
    correlationId: "t",
    eventType: "",
  });
  expect(imported('{"specversion":"1.0","id":"e","type":"t","subject":"s"}')).toMatchObject({
    subject: "s",
    eventType: "t",
    envelopeId: "e",
  });
});

it("importedLetter matches an edited replay that fails again to its dead letter only if it has the edited body and destination", () => {
  const first = imported("a", {}, { origin: undefined });
  const sent = { body: Buffer.from("b"), destination: "billing" };
  const marked = { [MARKER_HEADER]: markerOf({ ...first, occurrences: 1 }, sent) };
  expect(imported("b", marked).workKey).toBe(first.workKey);
  expect(imported("a", marked).workKey).not.toBe(first.workKey);
  expect(imported("b", marked, { origin: "mail" }).workKey).not.toBe(first.workKey);
});

it("markerOf uses the replay marker format of Sagascope 0.2.0 for an unedited replay", () => {
  const letter = { ...imported("a"), occurrences: 3 };
  expect(markerOf(letter, { body: Buffer.from("a"), destination: "billing" })).toMatch(
    /^([0-9a-f]{24}\.){3}3$/,
  );
});

it.each([
  ["gzip", gzipSync],
  ["deflate", deflateSync],
  ["schema-registry", (json: string) => Buffer.from(`\0\0\0\0\x07${json}`)],
])(
  "importedLetter shows and masks the JSON in a %s body, but seals the original bytes",
  (encoding, encode) => {
    const body = encode('{"id":42,"password":"hunter22"}');
    const error = { name: "Error", message: "cannot log in with hunter22" };
    const { sealed = Buffer.alloc(0), ...shown } = imported(
      body,
      {},
      { error },
      { subjectFrom: "/id" },
    );
    expect(shown).toMatchObject({
      subject: "42",
      envelope: { encoding, bytes: body.length, body: { id: 42, password: "***" } },
    });
    expect(JSON.stringify(shown)).not.toContain("hunter22");
    expect(unpackMessage(unseal(keys, sealed, shown.id)).message.body).toEqual(body);
  },
);

it.each([
  ["is too large to show", gzipSync(`{"id":42${" ".repeat(300_000)}}`), "42"],
  ["expands beyond the cap", gzipSync(`{"id":42${" ".repeat(EXPANDED_BYTES_MAX)}}`), ""],
  ["is cut off", gzipSync('{"id":42}').subarray(0, 14), ""],
  ["deflates to too much to show", deflateSync(`{"id":42${" ".repeat(300_000)}}`), "42"],
  ["deflates beyond the cap", deflateSync(`{"id":42${" ".repeat(EXPANDED_BYTES_MAX)}}`), ""],
  ["only starts like zlib", Buffer.from('x^{"id":42}'), ""],
  ["is Avro behind a schema id", Buffer.from("\0\0\0\0\x07\x54\x10hunter22"), ""],
])("importedLetter fully masks an encoded body that %s", (_, body, subject) => {
  expect(imported(body, {}, {}, { subjectFrom: "/id" })).toMatchObject({
    subject,
    envelope: { body: "***" },
  });
});

it.each([
  ["card declined", { name: "Error", message: "card declined" }],
  ["Order: not found", { name: "Error", message: "Order: not found" }],
  [
    "java.io.IOException: no route\r\n\tat a.B.c(B.java:1)",
    { name: "java.io.IOException", message: "no route", stack: expect.stringContaining("B.java") },
  ],
  [
    "Traceback (most recent call last):\n  File \"a.py\", line 1\nKeyError: 'sku'\n",
    { name: "KeyError", message: "'sku'" },
  ],
])("importedLetter reads the error %j from the errorFrom field", (text, error) => {
  const letter = imported("{}", { "x-why": text }, {}, { errorFrom: { header: "x-why" } });
  expect(letter.errors).toMatchObject([error]);
});

it("importedLetter keeps the broker's error and origin when errorFrom and destinationFrom find nothing", () => {
  const settings = { errorFrom: "/why", destinationFrom: "/from" };
  expect(imported("{}", {}, {}, settings).errors).toMatchObject([
    { message: "failed", source: "billing" },
  ]);
  expect(imported('{"from":"mail"}', {}, {}, settings).envelope).toMatchObject({
    failedIn: "mail",
  });
});

it("importedLetter uses the id from idFrom to tell a redelivery apart from a repeated failure or a different message", () => {
  const read = (headers: Record<string, string>) =>
    imported("a", headers, {}, { idFrom: { header: "task" } });
  const first = read({ task: "1" });
  expect(first).toMatchObject({ envelopeId: "1", delivery: { isFirst: false } });
  expect(read({ task: "1" })).toMatchObject({ workKey: first.workKey, delivery: first.delivery });
  expect(read({ task: "2" }).workKey).not.toBe(first.workKey);
  const next = read({ task: "1", [MARKER_HEADER]: markerOf({ ...first, occurrences: 1 }) });
  expect(next.workKey).toBe(first.workKey);
  expect(next.delivery).not.toEqual(first.delivery);
});

it("importedLetter keeps the error at the end of a long Python traceback", () => {
  const frames = '  File "shop.py", line 1\n'.repeat(500);
  const stack = `Traceback (most recent call last):\n${frames}KeyError: sku`;
  const [error] = imported("{}", {}, { error: { name: "KeyError", message: "sku", stack } }).errors;
  expect(error?.stack).toMatch(/^Traceback.*KeyError: sku$/s);
  expect(error?.stack).toHaveLength(4_000);
});

it("importedLetter masks the secrets of a message that a report holds as text, as EasyNetQ's does", () => {
  const error = { name: "Error", message: "cannot log in with hunter22" };
  const body = JSON.stringify({ Message: '{"password":"hunter22"}', Exception: error.message });
  const { sealed: _sealed, ...shown } = imported(body, {}, { error });
  expect(JSON.stringify(shown)).not.toContain("hunter22");
});
