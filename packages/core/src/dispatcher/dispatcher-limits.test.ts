import { describe, expect, it } from "vitest";
import { DEFAULT_LIMITS, nextBatchSize } from "./dispatcher-limits.ts";

const { batchMax, besideMin } = DEFAULT_LIMITS;

describe("the next transaction", () => {
  it("takes half of the ready lanes, up to batchMax, when there are enough for two transactions", () => {
    expect(nextBatchSize(DEFAULT_LIMITS, 51, 0)).toBe(26);
    expect(nextBatchSize(DEFAULT_LIMITS, 10 * batchMax, 0)).toBe(batchMax);
  });

  it("takes up to batchMax lanes, without halving, when few are ready, another transaction is in flight, or batchesMax is 1", () => {
    expect(nextBatchSize(DEFAULT_LIMITS, 2 * besideMin - 1, 0)).toBe(batchMax);
    expect(nextBatchSize(DEFAULT_LIMITS, 51, 1)).toBe(batchMax);
    expect(nextBatchSize({ ...DEFAULT_LIMITS, batchesMax: 1 }, 51, 0)).toBe(batchMax);
  });
});
