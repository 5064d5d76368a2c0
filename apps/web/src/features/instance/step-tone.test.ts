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
  it("marks the step whose service failed, and not the one that its failure led to", () => {
    expect(STEPS.map((step) => toneOfStep(STEPS, step))).toEqual([
      "plain",
      "failed",
      "compensating",
    ]);
  });

  it("does not know of a failure before it has happened", () => {
    expect(toneOfStep(STEPS.slice(0, 2), STEPS[1])).toBe("plain");
  });
});

describe("nameOfStep", () => {
  it("names a saga's compensation as its chart does", () => {
    const names = STEPS.map((step) => nameOfStep(step, SAGA_GRAPH));
    expect(names).toEqual(["reserve", "charge", "undo reserve"]);
  });

  it("uses the states' own names in other charts, and keeps compensations apart", () => {
    const { graph } = makeMoment();
    expect(nameOfStep({ states: ["a.b", "c"] }, graph)).toBe("b, c");
    expect(nameOfStep({ states: ["compensating.refund"] }, graph)).toBe("compensating.refund");
    expect(nameOfStep({ states: ["x.compensating.b.c", "c"] }, graph)).toBe("compensating.b.c, c");
  });
});
