import { describe, expect, it } from "vitest";
import { selectTier } from "./test-tier.ts";

const GLOBS = ["**/*.int.test.ts", "src/**/*.test.{ts,tsx}"];
const SLOW = ["**/*.{slow,soak}.int.test.ts", "src/**/*.{slow,soak}.test.{ts,tsx}"];

describe("selectTier", () => {
  it("gives the quick tier exactly the files that are not in the slow tier", () => {
    expect(selectTier(GLOBS, "slow")).toEqual({ include: SLOW, exclude: [] });
    expect(selectTier(GLOBS, "quick")).toEqual({ include: GLOBS, exclude: SLOW });
  });

  it("moves the listed files from the quick tier to the slow tier", () => {
    const moved = ["src/large.test.ts"];
    expect(selectTier(GLOBS, "slow", moved).include).toEqual([...SLOW, ...moved]);
    expect(selectTier(GLOBS, "quick", moved).exclude).toEqual([...SLOW, ...moved]);
  });

  it("selects every file when no tier is given", () => {
    expect(selectTier(GLOBS, undefined)).toEqual({ include: GLOBS, exclude: [] });
  });
});
