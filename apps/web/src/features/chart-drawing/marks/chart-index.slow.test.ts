import { parseChart } from "@sagascope/core/charts";
import { chartGraph } from "@sagascope/core/internal/charts";
import { describe, expect, it } from "vitest";
import { entryOf, indexChart } from "./chart-index.ts";

const index = (chart: object) => indexChart(chartGraph(parseChart({ id: "m", ...chart })));

describe("entryOf", () => {
  it("lists each entered state once when a parallel state has a history child", () => {
    const states = {
      both: {
        type: "parallel",
        states: { a: {}, b: {}, last: { type: "history", history: "deep" } },
      },
    };
    const entered = entryOf(index({ initial: "both", states }), "both");
    expect([...entered].sort()).toEqual(["both", "both.a", "both.b", "both.last"]);
  });

  it("does not loop forever when a compound state's initial state is its history state", () => {
    const states = {
      on: { initial: "last", states: { low: {}, last: { type: "history", target: "low" } } },
    };
    expect(entryOf(index({ initial: "on", states }), "on")).toEqual(["on", "on.last"]);
  });
});
