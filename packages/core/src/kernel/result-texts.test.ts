import fc from "fast-check";
import { expect, it } from "vitest";
import { areResultsLonger, contextText, textWithResults } from "./context-texts.ts";
import type { JsonObject } from "./json.ts";
import { wholeText } from "./pieced-text.ts";
import { redact } from "./redaction/redactor.ts";
import { isCachedResult, resultText } from "./result-texts.ts";
import { shareJson } from "./share-json.ts";
import { toJsonValue } from "./to-json-value.ts";

function answer(value: object): JsonObject {
  const result = toJsonValue(value) as JsonObject;
  resultText(result);
  return result;
}

it("writes what JSON.stringify writes, step after step, and shares the earlier results", () => {
  let context = toJsonValue({ input: null, results: {} }) as JsonObject;
  const long = { text: '"\n\u0000😀\ud800'.repeat(50) };
  const longer = Array(9).fill(long);
  const outputs = { a: {}, b: long, c: longer, 7: [long], 'q"': { n: 1 }, ["__proto__"]: longer };
  for (const [step, output] of Object.entries(outputs)) {
    const result = answer(output);
    const before = context.results as JsonObject;
    const results = Object.fromEntries([...Object.entries(before), [step, result]]);
    context = shareJson({ ...context, results }, context);
    const call = { gone: undefined, event: { type: "done", payload: result }, context };
    expect(wholeText(textWithResults(call))).toBe(JSON.stringify(call));
    expect(wholeText(contextText(context))).toBe(JSON.stringify(context));
    const { length } = JSON.stringify(results);
    expect([length - 1, length].map((most) => areResultsLonger(context, most))).toEqual([
      true,
      false,
    ]);
    for (const [name, earlier] of Object.entries(before))
      expect((context.results as JsonObject)[name]).toBe(earlier);
  }
});

it("shares a result with its masked context only if the result holds no secret", () => {
  const text = "a".repeat(300);
  const results = {
    plain: answer({ text }),
    value: answer({ text, lines: [{ password: "hunter2" }] }),
    key: answer({ text, "token 4111111111111111": "***" }),
  };
  const masked = (redact({ results }).value as { results: JsonObject }).results;
  expect(masked.plain).toBe(results.plain);
  expect(masked.value).toEqual({ text, lines: [{ password: "***" }] });
  expect(masked.key).toEqual({ text, "token ***": "***" });
});

it("masks a cached result exactly as it masks a copy", () => {
  const card = "4111111111111111";
  const key = fc.constantFrom(
    ...["a", "b", "id", "name", "value", "headers", "error", "password", "tokenCount", "0", card],
  );
  const leaf = fc.constantFrom(
    ...[null, true, 7, Number(card), card, "a", "hunter2", "Authorization", "--password", "***"],
    ...['{"pin":1}', "[1]", "pin=1234", "bad hunter2"],
  );
  const { json } = fc.letrec((tie) => ({
    json: fc.oneof(
      { maxDepth: 3 },
      leaf,
      fc.array(tie("json"), { maxLength: 2 }),
      fc.dictionary(key, tie("json"), { maxKeys: 2 }),
    ),
  }));
  let shared = 0;
  fc.assert(
    fc.property(key, key, json, fc.boolean(), (outer, inner, part, isList) => {
      const long = "a".repeat(300);
      const result = answer(isList ? [part, long] : { [inner]: part, long });
      const masked = redact({ secret: "hunter2", [outer]: result });
      expect(masked).toEqual(redact({ secret: "hunter2", [outer]: structuredClone(result) }));
      if ((masked.value as JsonObject)[outer] === result) shared += 1;
    }),
    { seed: 1, numRuns: 3_000 },
  );
  expect(shared).toBeGreaterThan(300);
});

it("caches nothing that could still change", () => {
  const result = { text: "a".repeat(300) };
  const call = { context: { results: { result } } };
  resultText(result);
  result.text = "b";
  expect([isCachedResult(result), textWithResults(call)]).toEqual([false, JSON.stringify(call)]);
});

it.each([
  ["nothing", () => undefined],
  ["a nested value", (copy) => Object.assign(copy.lines[0], { n: 2 })],
  ["the length of a list", (copy) => copy.lines.push({ n: 1 })],
  [
    "the order of keys",
    (copy) => Reflect.deleteProperty(copy, "id") && Object.assign(copy, { id: 1 }),
  ],
  ["an empty object to a date", (copy) => Object.assign(copy, { more: new Date(0) })],
] as [string, (copy: { lines: [object] }) => unknown][])(
  "shares a result that logic has copied only if it is unchanged: %s",
  (changed, change) => {
    const result = answer({ id: 1, text: "a".repeat(300), lines: [{ n: 1 }], more: {} });
    const before = shareJson({ results: { result } }, { results: {} });
    const copy = JSON.parse(JSON.stringify(before));
    change(copy.results.result);
    const after = shareJson(copy, before);
    expect(wholeText(contextText(after))).toBe(JSON.stringify(copy));
    expect((after.results as JsonObject).result === result).toBe(changed === "nothing");
  },
);
