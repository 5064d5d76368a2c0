// @vitest-environment node
import { describe, expect, it, vi } from "vitest";
import { memoizeByTextHash } from "./memoize-by-text-hash.ts";

describe("memoizeByTextHash", () => {
  it("computes once per text, even for concurrent callers", async () => {
    const make = vi.fn(async (text: string) => text.length);
    const length = memoizeByTextHash(10, make);
    expect(await Promise.all([length("one"), length("one"), length("four")])).toEqual([3, 3, 4]);
    expect(await length("one")).toBe(3);
    expect(make).toHaveBeenCalledTimes(2);
  });

  it("clears the cache when it is full", async () => {
    const make = vi.fn(async (text: string) => text);
    const kept = memoizeByTextHash(2, make);
    for (const text of ["a", "b", "c", "a"]) await kept(text);
    expect(make).toHaveBeenCalledTimes(4);
  });

  it("does not cache failures", async () => {
    const make = vi.fn<(text: string) => Promise<string>>();
    make.mockRejectedValueOnce(new Error("busy")).mockResolvedValueOnce("well");
    const kept = memoizeByTextHash(2, make);
    await expect(kept("a")).rejects.toThrow("busy");
    expect(await kept("a")).toBe("well");
  });
});
