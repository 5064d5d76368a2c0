import { deepStrictEqual } from "node:assert";
import { inspect } from "node:util";
import fc from "fast-check";
import { expect, it, vi } from "vitest";
import type { JsonObject } from "./json.ts";
import { loggingLosses, RESULT_DEPTH_MAX, toStoredResult } from "./lost-values.ts";
import { copyResults, ownCopy } from "./own-copy.ts";
import { resultText } from "./result-texts.ts";
import { holdAsText } from "./text-result.ts";

const lines = () => Array.from({ length: 70 }, (_, at) => ({ at }));
const hold = (output: unknown) => holdAsText(output, { copiesLeft: 0 });
const stored = (output: unknown) => loggingLosses(undefined, {}, () => toStoredResult(output));
const shown = (value: unknown) => inspect({ value }, { depth: 4 });
const isDeeplyFrozen = (value: unknown): boolean =>
  typeof value !== "object" ||
  value === null ||
  (Object.isFrozen(value) && Object.values(value).every(isDeeplyFrozen));

class Money {
  #cents = 1;
  get cents() {
    return this.#cents;
  }
}
const ODD = [
  ...[Number.NaN, -0, 1n, Symbol("s"), () => 1, "\ud800\0", new Array(2), new Date(Number.NaN)],
  ...[new Error("e"), new Money(), new Response(""), Buffer.from("b"), { toJSON: () => 1n }],
  ...[JSON.parse('{"__proto__":{"a":1}}'), Object.assign([1], { toJSON: () => Number.NaN })],
];
const part = fc.oneof(
  fc.jsonValue(),
  fc.anything({ withBoxedValues: true, withDate: true, withMap: true, withNullPrototype: true }),
  fc.constantFrom(...ODD),
);
const name = fc.constantFrom("a", "7", "toJSON", "__proto__");

it("holds only what would be stored, and no reader can tell it from the stored copy", () => {
  let heldCount = 0;
  const output = fc.tuple(name, part, fc.nat(2)).map(
    ([key, value, place]) =>
      [
        { id: "r", [key]: value, lines: lines() },
        { id: "r", [key]: [...lines(), value] },
        { [key]: { lines: lines(), value }, more: lines() },
      ][place],
  );
  fc.assert(
    fc.property(output, (value) => {
      if (hold(value) === undefined) return;
      heldCount += 1;
      const expected = stored(value);
      const fresh = [
        () => hold(value),
        () => (copyResults({ step: hold(value) as JsonObject }) as JsonObject).step,
        () => ownCopy({ results: { step: hold(value) as JsonObject } }, 2).results.step,
        () => ownCopy(expected, 2),
      ];
      for (const make of fresh) {
        deepStrictEqual(make(), expected);
        deepStrictEqual(structuredClone(make()), structuredClone(expected));
        deepStrictEqual({ ...(make() as object) }, expected);
        expect(make()).toStrictEqual(expected);
        expect(shown(make())).toBe(shown(expected));
        expect(JSON.stringify(make())).toBe(JSON.stringify(expected));
      }
      expect(resultText(hold(value))).toBe(JSON.stringify(expected));
      expect(isDeeplyFrozen(hold(value))).toBe(true);
    }),
    { numRuns: 200 },
  );
  expect(heldCount).toBeGreaterThan(40);
});

it("does not hold a cycle, or a result that is nested too deeply", () => {
  const nested = (levels: number) => ({
    deep: Array.from({ length: levels }).reduce<unknown>((inner) => [inner], 1),
  });
  expect(resultText(hold(nested(RESULT_DEPTH_MAX - 1)))).toBe(
    JSON.stringify(stored(nested(RESULT_DEPTH_MAX - 1))),
  );
  expect(() => stored(nested(RESULT_DEPTH_MAX))).toThrow("too deeply");
  expect(hold(nested(RESULT_DEPTH_MAX))).toBeUndefined();
  const cycle = { lines: lines() as unknown[] };
  cycle.lines.push(cycle, cycle);
  expect(hold(cycle)).toBeUndefined();
});

it("shares nothing with the service's value, or between callers", () => {
  const output = { address: { city: "Lyon" }, lines: lines(), more: lines() };
  const results = { step: hold(output) as JsonObject };
  output.lines.length = 0;
  output.address.city = "Graz";
  const [one, other] = [results, results].map((all) => Object(copyResults(all)).step);
  one.lines.pop();
  one.more = 1;
  one.address.city = "Porto";
  expect([one.lines.length, one.more]).toEqual([69, 1]);
  for (const result of [other, results.step])
    expect(result).toEqual({ address: { city: "Lyon" }, lines: lines(), more: lines() });
  expect(() => Object.assign(results.step, { lines: [] })).toThrow(TypeError);
});

it.each([
  ["held as text", hold],
  ["copied", stored],
])("gives each call its own context, with a result that is %s", (_how, store) => {
  const context = Object.freeze({ results: Object.freeze({ step: store({ lines: lines() }) }) });
  const [one, other] = [context, context].map((all) => Object(ownCopy(all as JsonObject, 2)));
  one.results.step.lines.reverse();
  one.results.added = 1;
  expect(one).toEqual({ results: { step: { lines: lines().reverse() }, added: 1 } });
  for (const unchanged of [other, context])
    expect(unchanged).toEqual({ results: { step: { lines: lines() } } });
});

it("parses the text once, and only when a long member is read", () => {
  const parse = vi.spyOn(JSON, "parse");
  const result = Object(hold({ address: { city: "Lyon" }, lines: lines() }));
  expect(Object(copyResults({ result })).result.address).toEqual(result.address);
  expect(parse).toHaveBeenCalledTimes(0);
  expect(result.lines).toBe(result.lines);
  expect(parse).toHaveBeenCalledTimes(1);
  parse.mockRestore();
});

it("copies a service's next results after one was read, and then tries again", () => {
  const use = { copiesLeft: 0 };
  const next = () => holdAsText({ lines: lines() }, use);
  expect(next()).toBeDefined();
  expect(next()?.lines).toHaveLength(70);
  const later = Array.from({ length: 100 }, () => next() !== undefined);
  expect([later.indexOf(true), later.lastIndexOf(false)]).toEqual([64, 63]);
});
