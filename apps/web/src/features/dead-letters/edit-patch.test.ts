import { parseTagged, stringifyTagged } from "@sagascope/core/internal/json-text";
import { describe, expect, it } from "vitest";
import { jsonLines } from "@/ui/json-lines.ts";
import { editableOf, headerRemoval, parseData, patchOf } from "./edit-patch.ts";

describe("patchOf", () => {
  it("leaves unchanged fields out of the JSON Patch, so that a mask such as *** never overwrites the real value", () => {
    const before = { card: "***", to: { city: "Bonn", zip: "1" } };
    expect(patchOf(before, { card: "***", to: { city: "Bonn", zip: "2" } })).toEqual([
      { op: "replace", path: "/data/to/zip", value: "2" },
    ]);
    expect(patchOf(before, structuredClone(before))).toEqual([]);
  });

  it("creates JSON Patch operations for added and removed fields, escaping / and ~ in their names", () => {
    expect(patchOf({ "a/b": 1, old: null }, { "a/b": 2, "c~d": true })).toEqual([
      { op: "remove", path: "/data/old" },
      { op: "replace", path: "/data/a~1b", value: 2 },
      { op: "add", path: "/data/c~0d", value: true },
    ]);
  });

  it("edits array items in place, and adds or removes items at the end", () => {
    expect(patchOf([1, 2, 3, 4], [1, 9])).toEqual([
      { op: "replace", path: "/data/1", value: 9 },
      { op: "remove", path: "/data/3" },
      { op: "remove", path: "/data/2" },
    ]);
    expect(patchOf({ lines: [{ n: 1 }] }, { lines: [{ n: 1 }, { n: 2 }] })).toEqual([
      { op: "add", path: "/data/lines/-", value: { n: 2 } },
    ]);
  });

  it("replaces a value whose type changes", () => {
    expect(patchOf({ a: [1] }, { a: { 0: 1 } })).toEqual([
      { op: "replace", path: "/data/a", value: { 0: 1 } },
    ]);
    expect(patchOf(undefined, { a: 1 })).toEqual([
      { op: "replace", path: "/data", value: { a: 1 } },
    ]);
  });
});

describe("parseData", () => {
  it("parses JSON, and reports the problem with invalid JSON", () => {
    expect(parseData('{"a": 1}')).toEqual({ kind: "data", value: { a: 1 } });
    expect(parseData("{")).toMatchObject({ kind: "problem" });
  });
});

it("the dead-letter editor shows and edits a 19-digit integer without rounding it", () => {
  const before = parseTagged('{"a":1234567890123456789,"b":1234567890123456789}');
  expect(jsonLines(before, 1)[1]?.tokens).toContainEqual({
    kind: "literal",
    text: "1234567890123456789",
  });
  const typed = parseData(stringifyTagged(before, 2).replace("6789,", "6788,"));
  expect(stringifyTagged(typed.kind === "data" && patchOf(before, typed.value))).toBe(
    '[{"op":"replace","path":"/data/a","value":1234567890123456788}]',
  );
});

describe("editableOf", () => {
  it("makes an imported message's JSON body and headers editable, except for a fully masked body", () => {
    const offered = (body: unknown) =>
      editableOf({ source: "external", envelope: { body, headers: { "a/b": "1" } } });
    expect(offered({ id: 1 })).toEqual({ path: "/body", data: { id: 1 }, headers: ["a/b"] });
    expect(offered("***")).toEqual({ path: "/body", data: undefined, headers: ["a/b"] });
    expect(headerRemoval("a/b")).toEqual({ op: "remove", path: "/headers/a~1b" });
  });
});
