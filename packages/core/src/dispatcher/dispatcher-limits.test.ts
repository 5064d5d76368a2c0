import { describe, expect, it } from "vitest";
import { DEFAULT_LIMITS, nextBatchSize } from "./dispatcher-limits.ts";

const { batchMax, besideMin } = DEFAULT_LIMITS;

describe("the next transaction", () => {
  it("takes half of what is enough for two, within its limit", () => {
    expect(nextBatchSize(DEFAULT_LIMITS, 51, 0)).toBe(26);
    expect(nextBatchSize(DEFAULT_LIMITS, 10 * batchMax, 0)).toBe(batchMax);
  });

  it("takes all where there is little, another is under way, or no second one may be", () => {
    expect(nextBatchSize(DEFAULT_LIMITS, 2 * besideMin - 1, 0)).toBe(batchMax);
    expect(nextBatchSize(DEFAULT_LIMITS, 51, 1)).toBe(batchMax);
    expect(nextBatchSize({ ...DEFAULT_LIMITS, batchesMax: 1 }, 51, 0)).toBe(batchMax);
  });
});
