import { expect, it } from "vitest";
import { chartGraph } from "./graph.ts";
import { parseChart } from "./parse-chart.ts";
import { reachableStatesOf } from "./reachable-states.ts";

const region = { initial: "a", states: { a: { on: { NEXT: "b" } }, b: {} } };
const graph = chartGraph(
  parseChart({
    id: "m",
    initial: "new",
    states: {
      new: { on: { GO: "both.left.b" } },
      both: { type: "parallel", on: { END: "ended" }, states: { left: region, right: region } },
      paused: { on: { RESUME: "job.last" } },
      job: { initial: "a", states: { a: {}, b: {}, last: { type: "history" } } },
      ended: {},
    },
  }),
);

it.each([
  [["new"], "both.right.a", true],
  [["both.left.a", "both.right.b"], "both.right.a", false],
  [["both.left.b", "both.right.b"], "ended", true],
  [["paused"], "job.b", true],
  [["ended"], "new", false],
])("from %j, whether '%s' is reachable is %s", (from, state, isReachable) => {
  expect(reachableStatesOf(graph, from).has(state)).toBe(isReachable);
});
