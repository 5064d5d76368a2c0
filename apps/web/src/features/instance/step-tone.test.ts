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
  it("marks as failed the step that started the failing service call, not the step that handled the error", () => {
    expect(STEPS.map((step) => toneOfStep(STEPS, step))).toEqual([
      "plain",
      "failed",
      "compensating",
    ]);
  });

  it("does not mark a step as failed before its error is in the history", () => {
    expect(toneOfStep(STEPS.slice(0, 2), STEPS[1])).toBe("plain");
  });
});

describe("nameOfStep", () => {
  it("names a saga's compensation step 'undo <step>'", () => {
    const names = STEPS.map((step) => nameOfStep(step, SAGA_GRAPH));
    expect(names).toEqual(["reserve", "charge", "undo reserve"]);
  });

  it("uses leaf state names for a chart that is not a saga, but keeps a 'compensating' prefix", () => {
    const { graph } = makeMoment();
    expect(nameOfStep({ states: ["a.b", "c"] }, graph)).toBe("b, c");
    expect(nameOfStep({ states: ["compensating.refund"] }, graph)).toBe("compensating.refund");
    expect(nameOfStep({ states: ["x.compensating.b.c", "c"] }, graph)).toBe("compensating.b.c, c");
  });
});
