import { parseChart } from "@sagascope/core/charts";
import { chartGraph } from "@sagascope/core/internal/charts";
import { cleanup } from "@testing-library/react";
import { afterEach, describe, expect, it } from "vitest";
import { buildDrawing } from "../build/build-drawing.ts";
import { layoutInTracks } from "../layout/layout-in-tracks.ts";
import { largeCharts } from "../layout/testing/large-charts.ts";
import { type ChartMarks, NO_MARKS } from "../marks/chart-marks.ts";
import { renderCanvas } from "./testing/render-canvas.tsx";

const graph = chartGraph(parseChart(largeCharts(20).nested));
const layout = layoutInTracks(buildDrawing(graph));

afterEach(cleanup);

function drawn(marks: ChartMarks) {
  const { container } = renderCanvas({ graph, layout, marks });
  return (selector: string) => [...container.querySelectorAll<HTMLElement>(selector)];
}

describe("ChartCanvas", () => {
  it("renders a node per state and an edge per arrow at their layout positions", () => {
    const all = drawn(NO_MARKS);
    expect(all(".react-flow__node").map(({ style }) => [style.transform, style.width])).toEqual(
      layout.nodes.map(({ box }) => [`translate(${box.x}px,${box.y}px)`, `${box.width}px`]),
    );
    expect(all(".react-flow__edge")).toHaveLength(layout.edges.length + layout.starts.length);
    expect(all(".arrow-label tspan").map((line) => Number(line.getAttribute("x")))).toEqual(
      layout.edges.map(({ label }) => (label?.box.x ?? 0) + 1),
    );
  });

  it("draws arrows from back to front in the order untaken, taken, broken, then highlighted differences", () => {
    const [added = "", broken = "", visited = ""] = layout.edges.flatMap(({ transitions }) =>
      transitions.length === 1 ? transitions : [],
    );
    const all = drawn({
      ...NO_MARKS,
      transitions: { [visited]: "visited", [broken]: "broken" },
      differences: { states: {}, transitions: { [added]: "added" } },
    });
    expect(
      all(".arrow")
        .slice(-3)
        .map((arrow) => arrow.getAttribute("class")),
    ).toEqual(["arrow a-visited", "arrow a-broken", "arrow a-rest ad-added"]);
    expect(all(".a-broken .rest")).toHaveLength(1);
  });

  it("keeps one state reachable with Tab when the active state is missing from the chart", () => {
    expect(drawn({ ...NO_MARKS, tokens: ["gone"] })("[data-state][tabindex='0']")).toHaveLength(1);
  });
});
