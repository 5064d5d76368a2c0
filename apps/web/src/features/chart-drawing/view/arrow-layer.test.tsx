import { parseChart } from "@sagascope/core/charts";
import { chartGraph } from "@sagascope/core/internal/charts";
import { cleanup, render } from "@testing-library/react";
import { afterEach, describe, expect, it } from "vitest";
import { buildDrawing } from "../build/build-drawing.ts";
import { layoutInTracks } from "../layout/layout-in-tracks.ts";
import { largeCharts } from "../layout/testing/large-charts.ts";
import { type ChartMarks, NO_MARKS } from "../marks/chart-marks.ts";
import { arrowGroups, labelGroups } from "./arrow-groups.ts";
import { ArrowLayer } from "./arrow-layer.tsx";

const graph = chartGraph(parseChart(largeCharts(60).nested));
const layout = layoutInTracks(buildDrawing(graph));
const [one, other] = layout.edges.map(({ transitions }) => transitions[0] ?? "");

afterEach(cleanup);

function drawn(marks: ChartMarks) {
  const { container } = render(<ArrowLayer layout={layout} marks={marks} hasInstance={false} />);
  const arrows = (mark: string) => container.querySelectorAll(`.arrow.a-${mark}`);
  return { container, arrows };
}

/** How many lines a path draws. */
const lines = (path: Element | null) => path?.getAttribute("d")?.match(/M/g)?.length ?? 0;

describe("ArrowLayer", () => {
  it("draws arrows that look alike as one line and one shape of heads, however many they are", () => {
    const { container } = drawn(NO_MARKS);
    const paths = [...container.querySelectorAll("path")];
    expect(layout.edges.length).toBeGreaterThan(100);
    expect(paths.length).toBeLessThan(10);
    expect(paths.reduce((sum, path) => sum + lines(path), 0)).toBeGreaterThanOrEqual(
      2 * layout.edges.length,
    );
  });

  it("draws what was taken over what was not, and a broken one by itself, with its cross", () => {
    const transitions = { [one as string]: "visited", [other as string]: "broken" } as const;
    const { container, arrows } = drawn({ ...NO_MARKS, transitions });
    const order = [...container.querySelectorAll(".arrow")].map((arrow) => arrow.classList[1]);
    expect(order.indexOf("a-visited")).toBeGreaterThan(order.lastIndexOf("a-rest"));
    expect(order.at(-1)).toBe("a-broken");
    expect(lines(arrows("visited")[0]?.querySelector(".line") ?? null)).toBe(1);
    expect(arrows("broken")[0]?.querySelector(".rest")).not.toBeNull();
  });

  it("writes each label once, at the place that the layout gave it", () => {
    const { container } = drawn(NO_MARKS);
    const labelled = layout.edges.filter(({ label }) => label !== undefined);
    const words = [...container.querySelectorAll(".arrow-label text")];
    expect(words).toHaveLength(labelled.length);
    const at = (element: Element) => (element.querySelector("tspan") ?? element).getAttribute("x");
    expect(words.map(at).sort()).toEqual(
      labelled.map(({ label }) => String((label?.box.x ?? 0) + 1)).sort(),
    );
  });
});

describe("groups of arrows", () => {
  it("hold every arrow once, and differ where marks or differences do", () => {
    const marks: ChartMarks = {
      ...NO_MARKS,
      transitions: { [one as string]: "failed" },
      differences: { states: {}, transitions: { [other as string]: "added" } },
    };
    const groups = arrowGroups(layout, marks);
    const ids = groups.flatMap(({ edges }) => edges.map(({ id }) => id));
    expect(ids.sort()).toEqual(layout.edges.map(({ id }) => id).sort());
    expect(groups.map(({ key }) => key)).toEqual(expect.arrayContaining(["failed ", "rest "]));
    expect(labelGroups(layout, marks).flatMap(({ labels }) => labels)).toHaveLength(
      layout.edges.filter(({ label }) => label !== undefined).length,
    );
  });
});
