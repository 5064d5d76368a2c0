import { parseChart } from "@sagascope/core/charts";
import { chartGraph } from "@sagascope/core/internal/charts";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import charts from "../../../../../../packages/core/golden/charts.json" with { type: "json" };
import sagas from "../../../../../../packages/core/golden/sagas.json" with { type: "json" };
import { overlap } from "../../../lib/geometry.ts";
import type { ChartLayout, PlacedNode } from "./chart-layout.ts";
import { layoutChart } from "./layout-chart.ts";
import { findLayoutFaults } from "./testing/layout-faults.ts";

const TIMEOUT_MS = 120_000; // ELK is slow on a loaded machine
const layoutOf = (chart: unknown) => layoutChart(chartGraph(parseChart(chart)));
const node = (layout: ChartLayout, path: string): PlacedNode => {
  const found = layout.nodes.find((one) => one.path === path);
  if (!found) throw new Error(`no state ${path}`);
  return found;
};

/**
 * Asserts that nothing overlaps, every state is inside its container, and every arrow connects its source and target.
 */
function expectClean(layout: ChartLayout) {
  expect(findLayoutFaults(layout)).toEqual([]);
  if (layout.vertical) expect(findLayoutFaults(layout.vertical)).toEqual([]);
}

describe("layoutChart", { timeout: TIMEOUT_MS }, () => {
  it.each(sagas.map(({ name, chart }) => [name, chart] as const))(
    "draws the saga %s with its steps in one line and its compensations in another",
    async (_name, chart) => {
      const layout = await layoutOf(chart);
      expect(layout.by).toBe("elk");
      const heights = (course: string) =>
        new Set(
          layout.edges
            .filter((edge) => edge.course === course)
            .flatMap(({ points }) => points.map(({ y }) => y)),
        );
      expect(heights("step").size).toBe(1);
      expect(heights("undo").size).toBeLessThanOrEqual(1);
      expectClean(layout);
    },
  );

  it.each(
    charts
      .filter(({ name }) => !name.startsWith("saga"))
      .map(({ name, chart }) => [name, chart] as const),
  )("lays out the chart %s without overlaps", async (_name, chart) => {
    const layout = await layoutOf(chart);
    expect(layout.by).toBe("elk");
    expectClean(layout);
  });

  it("places each compensation below its saga step, and the failed state below the initial state", async () => {
    const layout = await layoutOf(
      sagas.find(({ name }) => name === "doc_fulfil_start_event")?.chart,
    );
    const [step, undo] = [node(layout, "steps.reserve"), node(layout, "compensating.reserve")];
    expect(overlap({ ...undo.box, y: step.box.y }, step.box)).toBe(true);
    expect(undo.box.y).toBeGreaterThan(step.box.y + step.box.height);
    const [idle, failed] = [node(layout, "idle"), node(layout, "failed")];
    expect(failed.box.x + failed.box.width).toBeLessThan(step.box.x);
    expect(failed.box.y).toBeGreaterThan(idle.box.y);
    expect(node(layout, "completed").box.x).toBeGreaterThan(step.box.x + step.box.width);
  });

  it("extends an arrow into a compound state to its initial child, with a dot where the arrow crosses the outline", async () => {
    const open = { initial: "b", states: { b: {} } };
    const layout = await layoutOf({
      id: "m",
      initial: "a",
      states: { a: { on: { GO: "open" } }, open },
    });
    const [edge] = layout.edges;
    expect(edge).toMatchObject({ to: "open.b", lines: ["GO"] });
    expect(edge?.dots).toEqual([{ x: node(layout, "open").box.x, y: edge?.points[0]?.y }]);
  });

  it("draws one arrow for all transitions between the same two states", async () => {
    const layout = await layoutOf(sagas.find(({ name }) => name === "doc_fulfil_immediate")?.chart);
    const wait = layout.edges.find(({ to }) => to === "steps.reserveRetrying");
    expect(wait?.transitions).toEqual([
      "steps.reserve|after.5000|0",
      "steps.reserve|error.platform.reserve|0",
    ]);
    expect(wait?.lines).toEqual(["error,", "or after 5 s"]);
  });

  it("gives the regions of a parallel state equal widths, without overlap", async () => {
    const region = (name: string) => ({
      initial: name,
      states: { [name]: { on: { GO: "end" } }, end: { type: "final" } },
    });
    const layout = await layoutOf({
      id: "parcel",
      initial: "both",
      states: {
        both: {
          type: "parallel",
          states: { a: region("a1"), b: region("aMuchLongerName") },
          onDone: "sent",
        },
        sent: {},
      },
    });
    const [a, b, both] = [node(layout, "both.a"), node(layout, "both.b"), node(layout, "both")];
    expect([a.box.x, a.box.width]).toEqual([b.box.x, b.box.width]);
    expect(a.box.width).toBe(both.box.width);
    expect(overlap(a.box, b.box)).toBe(false);
    expect(layout.starts).toHaveLength(3);
  });

  it("draws arrows for self-transitions, transitions to a child or history state, and transitions from the chart root", async () => {
    const layout = await layoutOf({
      id: "odd",
      initial: "a",
      on: { CANCEL: ".z" },
      states: {
        a: {
          initial: "b",
          on: { RESET: ".b", OUT: "z" },
          states: {
            b: { on: { ME: { target: "b", reenter: true }, X: "c", STAY: { actions: [] } } },
            c: {},
            back: { type: "history" },
          },
        },
        z: { on: { AGAIN: "a.back" } },
      },
    });
    expectClean(layout);
    const froms = layout.edges.map(({ from, to }) => `${from} ${to}`);
    expect(froms).toEqual(expect.arrayContaining([" z", "a a.b", "a.b a.b", "z a.back"]));
    for (const edge of layout.edges) expect(edge.points.length, edge.id).toBeGreaterThanOrEqual(2);
  });

  it("also lays out a nested chart from top to bottom, for narrow canvases", async () => {
    const inner = { initial: "b", states: { b: { on: { NEXT: "c" } }, c: {} }, on: { END: "z" } };
    const layout = await layoutOf({
      id: "tall",
      initial: "a",
      states: { a: { on: { GO: "open" } }, open: inner, z: {} },
    });
    expectClean(layout);
    expect(layout.vertical?.width).toBeLessThan(layout.width / 2);
    expect(layout.vertical?.height).toBeGreaterThan(layout.height);
  });

  it("falls back to the built-in track layout when the ELK layout library throws", async () => {
    const graph = chartGraph(parseChart(charts[0]?.chart));
    const layout = await layoutChart(graph, async () => {
      throw new RangeError("Maximum call stack size exceeded");
    });
    expect(layout.by).toBe("tracks");
    expectClean(layout);
  });

  it("falls back to the built-in track layout when the ELK layout library times out", async () => {
    vi.useFakeTimers();
    onTestFinished(() => void vi.useRealTimers());
    const layout = layoutChart(
      chartGraph(parseChart(charts[0]?.chart)),
      () => new Promise(() => {}),
    );
    await vi.runAllTimersAsync();
    expect((await layout).by).toBe("tracks");
  });

  it("is deterministic", async () => {
    const chart = charts[0]?.chart;
    expect(await layoutOf(chart)).toEqual(await layoutOf(chart));
  });
});
