import { describe, expect, it, vi } from "vitest";
import { remember } from "./remember.ts";

describe("a remembered test of names", () => {
  it("is made once a name, whatever the answer", () => {
    const test = vi.fn((name: string) => name === "pin");
    expect(["pin", "sku", "pin", "sku"].map(remember(test))).toEqual([true, false, true, false]);
    expect(test).toHaveBeenCalledTimes(2);
  });

  it("keeps neither long names nor any number of them", () => {
    const test = vi.fn(() => true);
    const long = "x".repeat(65);
    const names = [long, long, ...Array.from({ length: 2_001 }, (_name, at) => `n${at}`), "n0"];
    expect(names.every(remember(test))).toBe(true);
    expect(test).toHaveBeenCalledTimes(names.length);
  });
});
