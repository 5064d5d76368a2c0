import { describe, expect, it } from "vitest";
import { niceTicks, perSecond } from "./chart-scale.ts";

describe("niceTicks", () => {
  it.each([
    [0, [0, 1]],
    [Number.NaN, [0, 1]],
    [1, [0, 0.5, 1]],
    [3, [0, 1, 2, 3]],
    [7, [0, 5, 10]],
    [260, [0, 100, 200, 300]],
    [0.45, [0, 0.2, 0.4, 0.6]],
  ])("returns round ticks that cover a maximum of %d", (max, ticks) => {
    expect(niceTicks(max)).toEqual(ticks);
  });
});

describe("perSecond", () => {
  const buckets = { sinceMs: 0, bucketMs: 60_000 };

  it("computes the rate of the last, unfinished bucket from the time elapsed in it", () => {
    expect(perSecond([60, 120, 60], buckets, 150_000)).toEqual([1, 2, 2]);
  });

  it("avoids a spike in the rate when the last bucket has only just started", () => {
    expect(perSecond([0, 10], buckets, 60_001)).toEqual([0, 1]);
  });

  it("never divides a count by more than the bucket's length", () => {
    expect(perSecond([0, 60], buckets, 999_000)).toEqual([0, 1]);
  });
});
