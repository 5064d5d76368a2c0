import { parseChart } from "@sagascope/core/charts";
import { chartGraph, reachabilityOf } from "@sagascope/core/internal/charts";
import { describe, expect, it } from "vitest";
import { plannedMarks } from "./planned-marks.ts";

const chart = parseChart({
  id: "m",
  initial: "a",
  states: {
    a: { on: { GO: "b", STOP: "c" } },
    b: { initial: "one", states: { one: {}, two: {} } },
    c: { type: "final" },
  },
});
const facts = {
  graph: chartGraph(chart),
  activeStates: ["a"],
  reachability: reachabilityOf(chart, ["a"]),
  status: "active",
  history: [],
} as const;

describe("plannedMarks", () => {
  it("marks only the states and transitions on the dry run's path as possible", () => {
    const marks = plannedMarks(facts, {
      transitions: [{ event: "GO", from: "a", to: ["b.one"] }],
      states: ["b.one"],
    });
    const names = Object.fromEntries(
      Object.entries(marks.states).map(([path, { mark }]) => [path, mark]),
    );
    expect(names).toMatchObject({ a: "active", b: "possible", "b.one": "possible", c: "rest" });
    expect(marks.transitions).toEqual({ "a|GO|0": "possible", "a|STOP|0": "untaken" });
    expect(marks.tokens).toEqual(["a"]);
  });

  it("keeps the active state when the dry run takes no transition", () => {
    const marks = plannedMarks(facts, { transitions: [], states: ["a"] });
    expect(marks.states.a?.mark).toBe("active");
    expect(Object.values(marks.transitions)).not.toContain("possible");
  });
});
