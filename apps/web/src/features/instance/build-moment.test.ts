import { describe, expect, it } from "vitest";
import { makeMoment, makeStep } from "./testing/make-instance.ts";

const steps = [
  makeStep(1, { states: ["reserve"] }),
  makeStep(2, { states: ["charge"] }),
  makeStep(3, { states: ["completed"] }),
];

describe("buildMoment", () => {
  it("shows the newest step and the instance's current states when no revision is requested", () => {
    const moment = makeMoment({ states: ["completed"], revision: 3 }, steps);
    expect(moment).toMatchObject({ isLive: true, states: ["completed"], step: { revision: 3 } });
  });

  it("shows a past step with the states reachable from it", () => {
    const moment = makeMoment({ states: ["completed"] }, steps, 1);
    expect(moment).toMatchObject({ isLive: false, states: ["reserve"], step: { revision: 1 } });
    expect(moment.reachability.possibleNext.flatMap(({ to }) => to)).toContain("charge");
  });

  it("shows the live view when the requested revision is the newest or is unknown", () => {
    expect(makeMoment({}, steps, 3).isLive).toBe(true);
    expect(makeMoment({}, steps, 99).isLive).toBe(true);
  });
});
