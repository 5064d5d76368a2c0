import { describe, expect, it } from "vitest";
import { revisionAfter, revisionBefore } from "./neighbour-steps.ts";
import { makeStep } from "./testing/make-instance.ts";

const steps = [makeStep(201), makeStep(202)];

describe("revisionBefore and revisionAfter", () => {
  it("steps back into unloaded steps, and stops at the first recorded one", () => {
    expect(revisionBefore({ steps, step: steps[0] }, true)).toBe(200);
    expect(revisionBefore({ steps, step: steps[0] }, false)).toBeUndefined();
  });

  it("moves between loaded steps, and stops at the newest", () => {
    expect(revisionBefore({ steps, step: steps[1] }, true)).toBe(201);
    expect(revisionAfter({ steps, step: steps[0] })).toBe(202);
    expect(revisionAfter({ steps, step: steps[1] })).toBeUndefined();
  });
});
