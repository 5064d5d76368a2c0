import { describe, expect, it } from "vitest";
import { gapsOf, knownRuns, runPath } from "./trend-runs.ts";

describe("a trend with gaps", () => {
  const values = [null, null, 3, 4, null, 0, null];

  it("splits into runs of known values, counting zero as known", () => {
    expect(knownRuns(values)).toEqual([
      { from: 2, values: [3, 4], length: 2 },
      { from: 5, values: [0], length: 1 },
    ]);
  });

  it("has gaps between the runs and at both ends", () => {
    expect(gapsOf(values).map(({ from, length }) => [from, length])).toEqual([
      [0, 2],
      [4, 1],
      [6, 1],
    ]);
    expect(gapsOf([1, 2])).toEqual([]);
    expect(knownRuns([null])).toEqual([]);
  });
});

describe("runPath", () => {
  const yOf = (value: number) => 10 - value;

  it("connects a run's values without crossing a gap", () => {
    const [run] = knownRuns([null, 1, 2, null]);
    expect(run && runPath(run, 10, yOf, 30)).toEqual({ line: "M10 9L20 8", fromX: 10, toX: 20 });
  });

  it("draws a lone value as a dash, clamped to the chart's width", () => {
    const paths = knownRuns([1, null, 1]).map((run) => runPath(run, 10, yOf, 20).line);
    expect(paths).toEqual(["M0 9H4", "M16 9H20"]);
  });
});
