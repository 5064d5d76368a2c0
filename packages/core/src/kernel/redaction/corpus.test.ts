import { isDeepStrictEqual } from "node:util";
import { expect, it } from "vitest";
import {
  HARMLESS_SAMPLES,
  KNOWN_FALSE_POSITIVES,
  KNOWN_MISSES,
  SECRET,
  SECRET_SAMPLES,
} from "../../testing/fixtures/inputs/redaction-corpus.ts";
import { createRedactor, redact, redactErrorText } from "./redactor.ts";

const redactSample = (sample: unknown) =>
  typeof sample === "string" ? redactErrorText(sample) : redact(sample).value;

it(`redaction misses only the ${KNOWN_MISSES.length} known cases among ${SECRET_SAMPLES.length} secret samples`, () => {
  expect(
    SECRET_SAMPLES.filter((sample) => JSON.stringify(redactSample(sample)).includes(SECRET)),
  ).toEqual(KNOWN_MISSES);
});

it(`redaction masks only the ${KNOWN_FALSE_POSITIVES.length} known false positives among ${HARMLESS_SAMPLES.length} harmless samples`, () => {
  expect(
    HARMLESS_SAMPLES.filter((sample) => !isDeepStrictEqual(redactSample(sample), sample)),
  ).toEqual(KNOWN_FALSE_POSITIVES);
});

it("redacting an already redacted sample changes nothing", () => {
  const once = SECRET_SAMPLES.map(redactSample);
  expect(once.map(redactSample)).toEqual(once);
});

it("redaction keeps the text around a secret", () => {
  expect(redactSample("smtp://a@b.example:x1@mail:25; --password=x1 <pin>1</pin> end")).toBe(
    "smtp://a@b.example:***@mail:25; --password=*** <pin>***</pin> end",
  );
});

it("redaction masks the value in a ('Cookie', value) header pair, but leaves a list of field names unchanged", () => {
  expect(redactSample("[('Cookie', 'a=b'), ('Accept', 'c')] lacks ['password', 'email']")).toBe(
    "[('Cookie', '***'), ('Accept', 'c')] lacks ['password', 'email']",
  );
});

it("redaction masks numeric secrets, card numbers in a sentence, and booleans under project-defined keys", () => {
  const card = "4111111111111111";
  const data = { pin: 1234, cardId: card, subject: `my number ${card}`, diabetic: true };
  expect(createRedactor({ extraKeys: ["diabetic"] }).redact(data).value).toEqual({
    pin: "***",
    cardId: "***",
    subject: "my number ***",
    diabetic: "***",
  });
});

it.each([
  "a.",
  "a://b:",
  "<pin> ",
  "pin='\\",
  "--pin ",
  "curl ",
  "name=pin ",
  "authorization:a=",
  "SG.",
  ";pwd=a ",
  "pin:[",
  "('x-pin',",
  "redis-cli ",
])("redaction finds a secret that follows 200 kB of repeated %s", (piece) => {
  expect(
    redactSample(`${piece.repeat(200_000 / piece.length)}\n. redis://:${SECRET}@cache`),
  ).not.toContain(SECRET);
});
