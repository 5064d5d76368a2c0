import { parseChart } from "@sagascope/core/charts";
import { chartGraph, reachabilityOf } from "@sagascope/core/internal/charts";
import { describe, expect, it } from "vitest";
import type { TimerFact } from "./instance-facts.ts";
import { marksOf } from "./marks-of.ts";
import { withAttention } from "./with-attention.ts";

const region = (open: object) => ({ initial: "open", states: { open, over: { type: "final" } } });
const chart = parseChart({
  id: "order",
  type: "parallel",
  states: {
    pay: region({ invoke: { id: "charge", src: "charge", onDone: "over" } }),
    pack: region({ on: { PACKED: "over" } }),
    remind: region({ after: { 1000: "over" } }),
  },
});
const graph = chartGraph(chart);

function marked(activeStates: string[], attention: "stuck" | "overdue", timers: TimerFact[] = []) {
  const reachability = reachabilityOf(chart, activeStates);
  const now = new Date(60_000);
  const marks = marksOf({
    graph,
    activeStates,
    reachability,
    timers,
    now,
    status: "active",
    history: [],
  });
  const { states } = withAttention(graph, marks, attention);
  return activeStates.map((path) => states[path]?.mark);
}

describe("withAttention for parallel regions", () => {
  it("marks only the region that waits for a service call when the instance is stuck", () => {
    expect(marked(["pay.open", "pack.open", "remind.over"], "stuck")).toEqual([
      "stuck",
      "active",
      "done",
    ]);
  });

  it("marks only the region with a late timer when the instance is overdue", () => {
    const late = { state: "remind.open", label: "after.1000", dueAt: new Date(0), running: true };
    expect(marked(["pay.open", "pack.open", "remind.open"], "overdue", [late])).toEqual([
      "active",
      "active",
      "overdue",
    ]);
  });

  it("marks all unfinished regions of an overdue instance when no region waits for a service call or timer", () => {
    expect(marked(["pay.over", "pack.open", "remind.over"], "overdue")).toEqual([
      "done",
      "overdue",
      "done",
    ]);
  });
});
