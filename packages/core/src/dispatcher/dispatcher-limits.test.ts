import { describe, expect, it } from "vitest";
import { DEFAULT_LIMITS, nextBatchSize } from "./dispatcher-limits.ts";

const { batchMax, besideMin } = DEFAULT_LIMITS;

describe("nextBatchSize", () => {
  it("returns half the number of ready lanes, capped at batchMax, when there are enough lanes for two transactions", () => {
    expect(nextBatchSize(DEFAULT_LIMITS, 51, 0)).toBe(26);
    expect(nextBatchSize(DEFAULT_LIMITS, 10 * batchMax, 0)).toBe(batchMax);
  });

  it("returns batchMax when few lanes are ready, another transaction is in flight, or batchesMax is 1", () => {
    expect(nextBatchSize(DEFAULT_LIMITS, 2 * besideMin - 1, 0)).toBe(batchMax);
    expect(nextBatchSize(DEFAULT_LIMITS, 51, 1)).toBe(batchMax);
    expect(nextBatchSize({ ...DEFAULT_LIMITS, batchesMax: 1 }, 51, 0)).toBe(batchMax);
  });
});
