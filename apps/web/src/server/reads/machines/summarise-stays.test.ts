// @vitest-environment node
import { describe, expect, it } from "vitest";
import { type SampledStep, summariseStays } from "./summarise-stays.ts";

function step(
  revision: number,
  atMs: number,
  states: string[],
  entered: string[],
  rest: Partial<SampledStep> = {},
): SampledStep {
  return { subject: "a", chartId: 1, revision, at: new Date(atMs), states, entered, ...rest };
}

const mediansOf = (steps: SampledStep[]) =>
  Object.fromEntries(summariseStays(steps, [1]).map(({ path, medianMs }) => [path, medianMs]));

describe("summariseStays", () => {
  it("returns the median and p95 time that instances spent in a state before leaving it", () => {
    const steps = Array.from({ length: 100 }, (_, n) => [
      step(1, 0, ["x"], ["x"], { subject: `s${n}` }),
      step(2, n + 1, ["y"], ["y"], { subject: `s${n}` }),
    ]).flat();
    expect(summariseStays(steps, [1])).toEqual([
      { path: "x", stays: 100, medianMs: 50, p95Ms: 95 },
    ]);
  });

  it("keeps timing a state when a transition happens in another parallel region or in a nested state", () => {
    const steps = [
      step(1, 0, ["p.a", "p.b"], ["p", "p.a", "p.b"]),
      step(2, 10, ["p.a", "p.c"], ["p.c"]),
      step(3, 30, ["end"], ["end"]),
    ];
    expect(mediansOf(steps)).toEqual({ p: 30, "p.a": 30, "p.b": 10, "p.c": 20 });
  });

  it("ends the timing of a state visit when the state is re-entered", () => {
    expect(mediansOf([step(1, 0, ["x"], ["x"]), step(2, 7, ["x"], ["x"])])).toEqual({ x: 7 });
  });

  it("ignores state visits that began before the sampled steps or on another chart version", () => {
    expect(mediansOf([step(5, 0, ["x"], []), step(6, 7, ["y"], ["y"])])).toEqual({});
    expect(mediansOf([step(1, 0, ["x"], ["x"], { chartId: 2 }), step(2, 7, ["y"], ["y"])])).toEqual(
      {},
    );
  });
});
