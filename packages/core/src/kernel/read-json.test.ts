import fc from "fast-check";
import { expect, it } from "vitest";
import { parseAnswer } from "../client/http-answer.ts";
import { readJson, rereadNames } from "./read-json.ts";

it("reads a property name with an escape sequence after a similar one with a backslash", () => {
  const value = ["x\\", "x\n", 'x"', "C:\\\\", "C:\\a"].map((name) => ({ id: 1, [name]: 2 }));
  expect(readJson(JSON.stringify(value))).toEqual(value);
  expect(parseAnswer(JSON.stringify({ value }))).toEqual({ value });
});

it("keeps every name, value and order when it reads the names again", () => {
  fc.assert(
    fc.property(fc.jsonValue(), (value) => {
      const text = JSON.stringify({ "\n": value, ["__proto__"]: { "#0": value } }, null, 1);
      expect(JSON.stringify(rereadNames(text, null), null, 1)).toBe(text);
    }),
  );
  expect(rereadNames(String.raw`{"a":1,"\u0061":2}`, null)).toEqual({ a: 2 });
});

it("reads the names of a deeply nested text without overflowing the stack", () => {
  const text = `${'{"\\n":'.repeat(20_000)}1${"}".repeat(20_000)}`;
  expect(Object.keys(rereadNames(text, null) ?? {})).toEqual(["\n"]);
});
