import { describe, expect, it } from "vitest";
import { findDivergence } from "./compare-steps.ts";

const stepsFrom = (...steps: string[]) =>
  steps.map((step) => {
    const [event = "", state = ""] = step.split(">");
    return { event, states: [state] };
  });

describe("findDivergence", () => {
  it("returns the first step that differs in its event or resulting states", () => {
    expect(findDivergence(stepsFrom("A>a", "B>b"), stepsFrom("A>a", "C>b"))).toBe(1);
    expect(findDivergence(stepsFrom("A>a", "B>b"), stepsFrom("A>a", "B>c"))).toBe(1);
  });

  it("returns the end of the shorter history if it is a prefix of the other", () => {
    expect(findDivergence(stepsFrom("A>a"), stepsFrom("A>a", "B>b"))).toBe(1);
  });

  it("returns undefined for identical histories", () => {
    expect(findDivergence(stepsFrom("A>a"), stepsFrom("A>a"))).toBeUndefined();
    expect(findDivergence([], [])).toBeUndefined();
  });
});
