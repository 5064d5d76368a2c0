import { describe, expect, it } from "vitest";
import { revisionAfter, revisionBefore } from "./neighbour-steps.ts";
import { makeStep } from "./testing/make-instance.ts";

const steps = [makeStep(201), makeStep(202)];

describe("revisionBefore and revisionAfter", () => {
  it("return the previous revision even if it is not loaded yet, and undefined before the first recorded step", () => {
    expect(revisionBefore({ steps, step: steps[0] }, true)).toBe(200);
    expect(revisionBefore({ steps, step: steps[0] }, false)).toBeUndefined();
  });

  it("move between loaded steps, and stop at the newest step", () => {
    expect(revisionBefore({ steps, step: steps[1] }, true)).toBe(201);
    expect(revisionAfter({ steps, step: steps[0] })).toBe(202);
    expect(revisionAfter({ steps, step: steps[1] })).toBeUndefined();
  });
});
