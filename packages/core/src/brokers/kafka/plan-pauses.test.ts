import { describe, expect, it } from "vitest";
import { planPauses } from "./plan-pauses.ts";

const state = (partition: number, ahead: number, isLeaving = false) => ({
  partition,
  ahead,
  isLeaving,
});
const limits = { isFull: false, aheadMax: 100 };

describe("planPauses for Kafka partitions", () => {
  it("pauses a partition only once `aheadMax` messages have been fetched since its oldest unacked message", () => {
    expect(planPauses([state(0, 99), state(1, 100)], new Set(), limits)).toEqual({
      pause: [1],
      resume: [],
    });
  });

  it("resumes a partition only when its backlog drops below half of `aheadMax`, to avoid toggling on every message", () => {
    expect(planPauses([state(1, 60)], new Set([1]), limits)).toEqual({ pause: [], resume: [] });
    expect(planPauses([state(1, 49)], new Set([1]), limits)).toEqual({ pause: [], resume: [1] });
  });

  it("pauses all partitions while the buffer is full, and never resumes a revoked one", () => {
    const full = { ...limits, isFull: true };
    expect(planPauses([state(0, 0), state(1, 0)], new Set([1]), full)).toEqual({
      pause: [0],
      resume: [],
    });
    expect(planPauses([state(0, 0, true), state(1, 0)], new Set([0, 1]), limits)).toEqual({
      pause: [],
      resume: [1],
    });
  });
});
