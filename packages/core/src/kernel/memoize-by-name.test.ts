import { describe, expect, it, vi } from "vitest";
import { memoizeByName } from "./memoize-by-name.ts";

describe("memoizeByName", () => {
  it("calls the function once per name, even for falsy results", () => {
    const test = vi.fn((name: string) => name === "pin");
    expect(["pin", "sku", "pin", "sku"].map(memoizeByName(test))).toEqual([
      true,
      false,
      true,
      false,
    ]);
    expect(test).toHaveBeenCalledTimes(2);
  });

  it("does not cache long names, and bounds the cache size", () => {
    const test = vi.fn(() => true);
    const long = "x".repeat(65);
    const names = [long, long, ...Array.from({ length: 2_001 }, (_name, at) => `n${at}`), "n0"];
    expect(names.every(memoizeByName(test))).toBe(true);
    expect(test).toHaveBeenCalledTimes(names.length);
  });
});
