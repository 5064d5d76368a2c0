import { describe, expect, it } from "vitest";
import { selectTier } from "./test-tier.ts";

const GLOBS = ["**/*.int.test.ts", "src/**/*.test.{ts,tsx}"];

describe("selectTier", () => {
  it.each(["slow", "soak"])("gives the tier %s the files that are named for it", (tier) => {
    const include = [`**/*.${tier}.int.test.ts`, `src/**/*.${tier}.test.{ts,tsx}`];
    expect(selectTier(GLOBS, tier)).toEqual({ include, exclude: [] });
  });

  it("gives the quick tier all other files", () => {
    const exclude = ["**/*.{slow,soak}.int.test.ts", "src/**/*.{slow,soak}.test.{ts,tsx}"];
    expect(selectTier(GLOBS, "quick")).toEqual({ include: GLOBS, exclude });
  });

  it("selects every file when no tier is given", () => {
    expect(selectTier(GLOBS, undefined)).toEqual({ include: GLOBS, exclude: [] });
  });
});
