import { describe, expect, it } from "vitest";
import { describeLetterFilter, isNarrowed, parseLetterFilter } from "./letter-filter.ts";

const urlOf = (text: string) => {
  const params = new URLSearchParams(text);
  return { get: (name: string) => params.get(name) ?? undefined, set: () => {} };
};

describe("parseLetterFilter", () => {
  it("defaults to open dead letters, and ignores unknown values", () => {
    expect(parseLetterFilter(urlOf("state=gone&machine=mail&other=1"))).toEqual({
      state: "open",
      machine: "mail",
      reason: undefined,
      cause: undefined,
      q: undefined,
    });
  });
});

describe("describeLetterFilter", () => {
  it.each([
    ["", false, "open"],
    ["state=all", false, ""],
    ["state=resolved", true, "resolved"],
    [
      "machine=mail&reason=corrupt&cause=f&q=42",
      true,
      "open, machine mail, reason corrupt, one cause, subject with “42”",
    ],
  ])(
    "describes the filter in the query '%s', and reports whether it narrows the list",
    (text, narrowed, words) => {
      const filter = parseLetterFilter(urlOf(text));
      expect(isNarrowed(filter)).toBe(narrowed);
      expect(describeLetterFilter(filter)).toBe(words);
    },
  );
});
