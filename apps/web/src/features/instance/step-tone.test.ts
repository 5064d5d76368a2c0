import { describe, expect, it } from "vitest";
import { nameOfStep, toneOfStep } from "./step-tone.ts";
import { makeMoment, makeStep, SAGA_GRAPH } from "./testing/make-instance.ts";

const STEPS = [
  makeStep(1, { states: ["steps.reserve"] }),
  makeStep(2, { event: "done.invoke.reserve", states: ["steps.charge"] }),
  makeStep(3, {
    event: "error.platform.charge",
    states: ["compensating.reserve"],
    phase: "compensating",
  }),
] as const;

describe("toneOfStep", () => {
  it("marks the step whose service failed, not the step caused by the failure", () => {
    expect(STEPS.map((step) => toneOfStep(STEPS, step))).toEqual([
      "plain",
      "failed",
      "compensating",
    ]);
  });

  it("does not mark a step before its failure is recorded", () => {
    expect(toneOfStep(STEPS.slice(0, 2), STEPS[1])).toBe("plain");
  });
});

describe("nameOfStep", () => {
  it("names a saga's compensation as its chart does", () => {
    const names = STEPS.map((step) => nameOfStep(step, SAGA_GRAPH));
    expect(names).toEqual(["reserve", "charge", "undo reserve"]);
  });

  it("uses plain state names in other charts, keeping the compensating prefix", () => {
    const { graph } = makeMoment();
    expect(nameOfStep({ states: ["a.b", "c"] }, graph)).toBe("b, c");
    expect(nameOfStep({ states: ["compensating.refund"] }, graph)).toBe("compensating.refund");
    expect(nameOfStep({ states: ["x.compensating.b.c", "c"] }, graph)).toBe("compensating.b.c, c");
  });
});
