import { describe, expect, it } from "vitest";
import { describeRedactionRule } from "./describe-redaction-rule.ts";

const BUILT_IN = {
  names: "the built-in ones",
  exempt: "",
  values: "by format, including email addresses",
};

describe("describeRedactionRule", () => {
  it.each([
    [{}, BUILT_IN],
    [{ extraKeys: ["lot", "bin"] }, { ...BUILT_IN, names: "the built-in ones, lot, bin" }],
    [
      { keys: [], extraKeys: ["lot"] },
      { ...BUILT_IN, names: "lot" },
    ],
    [{ keys: [] }, { ...BUILT_IN, names: "none" }],
    [{ allowedKeys: ["tokenCount"] }, { ...BUILT_IN, exempt: "tokenCount" }],
    [{ emails: false }, { ...BUILT_IN, values: "by format" }],
    [
      { values: false, emails: true },
      { ...BUILT_IN, values: "not scanned" },
    ],
    [
      { mode: "substrings" as const, extraKeys: ["lot"], emails: true, allowedKeys: ["pin"] },
      {
        names: "containing: the built-in ones, lot",
        exempt: "",
        values: "not scanned",
      },
    ],
  ])("describes the settings %j", (settings, words) => {
    expect(describeRedactionRule(settings)).toEqual(words);
  });
});
