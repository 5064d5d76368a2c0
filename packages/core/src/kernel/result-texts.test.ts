import { expect, it } from "vitest";
import type { JsonObject } from "./json.ts";
import { isCachedResult, lengthOfResults, resultText, textWithResults } from "./result-texts.ts";
import { shareJson, toJsonValue } from "./to-json-value.ts";

function answer(value: object): JsonObject {
  const result = toJsonValue(value) as JsonObject;
  resultText(result);
  return result;
}

it("writes what JSON.stringify writes, step after step, and shares the earlier results", () => {
  let context = toJsonValue({ input: null, results: {} }) as JsonObject;
  const long = { text: '"\n\u0000😀\ud800'.repeat(50) };
  const outputs = { a: {}, b: long, 7: [long], 'q"': { n: 1 }, ["__proto__"]: long };
  for (const [step, output] of Object.entries(outputs)) {
    const result = answer(output);
    const before = context.results as JsonObject;
    const results = Object.fromEntries([...Object.entries(before), [step, result]]);
    context = shareJson({ ...context, results }, context);
    const call = { gone: undefined, event: { type: "done", payload: result }, context };
    expect(textWithResults(call)).toBe(JSON.stringify(call));
    expect(lengthOfResults(context)).toBe(JSON.stringify(results).length);
    for (const [name, earlier] of Object.entries(before))
      expect((context.results as JsonObject)[name]).toBe(earlier);
  }
});

it("caches nothing that could still change", () => {
  const result = { text: "a".repeat(300) };
  const call = { context: { results: { result } } };
  resultText(result);
  result.text = "b";
  expect([isCachedResult(result), textWithResults(call)]).toEqual([false, JSON.stringify(call)]);
});
