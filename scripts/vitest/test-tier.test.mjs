import { describe, expect, it } from "vitest";
import { selectTier } from "./test-tier.ts";

const GLOBS = ["**/*.int.test.ts", "src/**/*.test.{ts,tsx}"];
const SLOW = ["**/*.slow.int.test.ts", "src/**/*.slow.test.{ts,tsx}"];

describe("selectTier", () => {
  it("gives the quick tier exactly the files that are not in the slow tier", () => {
    expect(selectTier(GLOBS, "slow")).toEqual({ include: SLOW, exclude: [] });
    expect(selectTier(GLOBS, "quick")).toEqual({ include: GLOBS, exclude: SLOW });
  });

  it("selects every file when no tier is given", () => {
    expect(selectTier(GLOBS, undefined)).toEqual({ include: GLOBS, exclude: [] });
  });
});
