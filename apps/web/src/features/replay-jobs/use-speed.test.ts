import { describe, expect, it } from "vitest";
import { speedOf } from "./use-speed.ts";

describe("speedOf", () => {
  it("computes a job's items per second only from two samples at least a second apart", () => {
    expect(speedOf([{ atMs: 0, ended: 5 }])).toBeUndefined();
    expect(
      speedOf([
        { atMs: 0, ended: 5 },
        { atMs: 500, ended: 9 },
      ]),
    ).toBeUndefined();
    expect(
      speedOf([
        { atMs: 0, ended: 5 },
        { atMs: 2_000, ended: 25 },
      ]),
    ).toBe(10);
  });
});
