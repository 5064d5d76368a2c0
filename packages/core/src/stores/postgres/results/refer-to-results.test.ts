import { expect, it } from "vitest";
import type { JsonObject, JsonValue } from "../../../kernel/json.ts";
import type { StepCommit } from "../../../ports/step-commit.ts";
import { noteLoaded, referToResults, storedTextOf } from "./refer-to-results.ts";

/** The snapshot after a step, in which the call `effectId` may have returned `output`. */
function step(
  previousSnapshot: JsonValue,
  results: JsonObject,
  effectId?: string,
  output?: JsonValue,
) {
  const snapshot = { context: { results }, stepCalls: {} };
  const settlements = effectId ? [{ kind: "effect-done", effectId, output }] : [];
  referToResults(
    { instance: { snapshot }, previousSnapshot, settlements } as unknown as StepCommit,
    0,
  );
  return snapshot;
}
const storedResults = (snapshot: JsonValue) =>
  /"results":(.*)\},"stepCalls"/.exec(storedTextOf(snapshot) as string)?.[1];

it("refers only to an output that equals the result", () => {
  const first = step({}, { a: { n: 1 } }, "7", { n: 1 });
  expect(storedResults(step(first, { a: { n: 1 }, b: 2 }, "8", 3))).toBe('{"a":\t7\t,"b":2}');
  expect(storedResults(step(first, { a: { n: 5 } }))).toBe('{"a":{"n":5}}');
});

it("does not keep the references of a commit that was planned again", () => {
  const first = step({}, { a: "same" });
  step(first, first.context.results, "7", "same");
  expect(storedResults(step(first, first.context.results))).toBe('{"a":"same"}');
});

it("recovers the references of a loaded snapshot, whatever its steps are called", () => {
  const first = step({}, { a: 7, 'x,"a': "one" }, "7", "one");
  const second = step(first, { ...first.context.results, 1: "two" }, "8", "two");
  const loaded = structuredClone(second);
  noteLoaded(loaded, storedTextOf(second) as string);
  expect(storedResults(step(loaded, loaded.context.results))).toBe(
    '{"1":\t8\t,"a":7,"x,\\"a":\t7\t}',
  );
});
