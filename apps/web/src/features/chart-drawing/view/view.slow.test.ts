import { parseChart } from "@sagascope/core/charts";
import { chartGraph } from "@sagascope/core/internal/charts";
import { beforeAll, describe, expect, it } from "vitest";
import { fittingViewport, showingViewport } from "@/lib/viewport.ts";
import sagas from "../../../../../../packages/core/golden/sagas.json" with { type: "json" };
import { buildDrawing } from "../build/build-drawing.ts";
import type { ChartLayout } from "../layout/chart-layout.ts";
import { layoutChart } from "../layout/layout-chart.ts";
import { layoutInTracks } from "../layout/layout-in-tracks.ts";
import { NO_MARKS } from "../marks/chart-marks.ts";
import { neighbourOf, nestedOf } from "./neighbour-of.ts";
import { openingFocus } from "./opening-focus.ts";
import { arrowMark, markedLabels, tokensOf } from "./styled-chart.ts";

let layout: ChartLayout;
beforeAll(async () => {
  const chart = sagas.find(({ name }) => name === "doc_fulfil_start_event")?.chart;
  layout = await layoutChart(chartGraph(parseChart(chart)));
});

describe("neighbourOf", () => {
  it("returns the state connected by a transition in the direction of the pressed arrow key", () => {
    expect(neighbourOf(layout, "idle", "ArrowRight")).toBe("steps.reserve");
    expect(neighbourOf(layout, "steps.reserve", "ArrowRight")).toBe("steps.charge");
    expect(neighbourOf(layout, "steps.charge", "ArrowRight")).toBe("completed");
    expect(neighbourOf(layout, "steps.charge", "ArrowDown")).toBe("compensating.reserve");
    expect(neighbourOf(layout, "compensating.reserve", "ArrowLeft")).toBe("failed");
  });

  it("returns the nearest state in the arrow key's direction if no transition leads there, or undefined at the chart's edge", () => {
    expect(neighbourOf(layout, "failed", "ArrowUp")).toBe("steps.reserve");
    expect(neighbourOf(layout, "idle", "ArrowLeft")).toBeUndefined();
  });
});

describe("nestedOf", () => {
  it("returns the parent state for ArrowUp and the first child for ArrowDown, so that nested states are reachable by keyboard", () => {
    const states = { open: { initial: "a", states: { a: { on: { GO: "b" } }, b: {} } } };
    const nested = layoutInTracks(
      buildDrawing(chartGraph(parseChart({ id: "m", initial: "open", states }))),
    );
    expect(nestedOf(nested, "open.b", "ArrowUp")).toBe("open");
    expect(nestedOf(nested, "open", "ArrowDown")).toBe("open.a");
    expect(nestedOf(nested, "open", "ArrowUp")).toBeUndefined();
    expect(neighbourOf(nested, "open", "ArrowRight")).toBeDefined();
  });
});

describe("fittingViewport", () => {
  const place = { clientWidth: 400, clientHeight: 300 };
  const chart = { width: 800, height: 300, nodes: [] };

  it("centres the whole chart in its canvas", () => {
    expect(fittingViewport(chart, place, 0.1)).toEqual({ zoom: 0.5, x: 0, y: 75 });
  });

  it("opens a large chart at a readable zoom, panned to the active state", () => {
    expect(fittingViewport(chart, place, 1)).toEqual({ zoom: 1, x: 0, y: 0 });
    const token = layout.nodes.find(({ path }) => path === "completed")?.path ?? "";
    const view = fittingViewport(
      layout,
      place,
      1,
      openingFocus(layout, { ...NO_MARKS, tokens: [token] }),
    );
    expect(view.x).toBe(400 - layout.width);
  });

  it("opens on the failed step of a failed saga, but on the active state while the saga is still compensating", () => {
    const boxOf = (path: string) => layout.nodes.find((node) => node.path === path)?.box;
    const states = { "steps.charge": { mark: "failed" }, failed: { mark: "compensated" } } as const;
    const focus = (token: string) => openingFocus(layout, { ...NO_MARKS, states, tokens: [token] });
    expect(focus("failed")).toBe(boxOf("steps.charge"));
    expect(focus("compensating.reserve")).toBe(boxOf("compensating.reserve"));
  });

  it("opens on the first highlighted difference if no state is active, or else on the initial state", () => {
    const boxOf = (path: string) => layout.nodes.find((node) => node.path === path)?.box;
    const differences = { states: { completed: "added" }, transitions: {} } as const;
    expect(openingFocus(layout, { ...NO_MARKS, differences })).toBe(boxOf("completed"));
    expect(openingFocus(layout, NO_MARKS)).toBe(boxOf("idle"));
  });

  it("pans to a box only if the box is out of view", () => {
    const now = { zoom: 1, x: 0, y: 0 };
    const box = { x: 10, y: 10, width: 100, height: 40 };
    expect(showingViewport(box, place, now)).toBe(now);
    expect(showingViewport({ ...box, x: 900 }, place, now)).toEqual({ zoom: 1, x: -750, y: 120 });
  });
});

describe("arrows and active-state markers (tokens)", () => {
  it("an arrow with several transitions takes their most important mark, such as failed over visited", () => {
    const marks = {
      ...NO_MARKS,
      transitions: { a: "visited", b: "failed", c: "untaken" },
    } as const;
    expect(arrowMark({ transitions: ["a", "b"] }, marks)).toBe("failed");
    expect(arrowMark({ transitions: ["c", "a"] }, marks)).toBe("visited");
    expect(arrowMark({ transitions: ["x"] }, marks)).toBe("rest");
  });

  it("a token sits at its state's upper right corner and keeps its React key when it moves to another state", () => {
    const at = (path: string) => tokensOf(layout, { ...NO_MARKS, tokens: [path] })[0];
    const box = layout.nodes.find(({ path }) => path === "steps.charge")?.box;
    expect(at("steps.charge")).toMatchObject({ x: (box?.x ?? 0) + (box?.width ?? 0), y: box?.y });
    expect(at("idle")?.key).toBe(at("steps.charge")?.key);
  });

  it("tokens on the atomic children of a parallel state have distinct React keys", () => {
    const chart = { id: "house", type: "parallel", states: { lamp: {}, bell: {} } };
    const house = layoutInTracks(buildDrawing(chartGraph(parseChart(chart))));
    const keys = tokensOf(house, { ...NO_MARKS, tokens: ["lamp", "bell"] }).map(({ key }) => key);
    expect(keys).toEqual(["lamp", "bell"]);
  });

  it("a failed arrow's label includes the error if it fits", () => {
    const edge = layout.edges.find(({ from, to }) => from === "steps.charge" && to !== "completed");
    if (!edge) throw new Error("no such arrow");
    const label = (text: string, mark: "failed" | "untaken") => {
      const fact = { kind: "text", text } as const;
      const states = { "steps.charge": { mark: "failed", fact } } as const;
      const transitions = Object.fromEntries(edge.transitions.map((id) => [id, mark]));
      return markedLabels(layout, { ...NO_MARKS, states, transitions }).get(edge.id)?.lines;
    };
    expect(label("declined", "failed")).toEqual(["error: declined"]);
    expect(label("declined", "untaken")).toEqual(["error"]);
    expect(label("a".repeat(80), "failed")).toEqual(["error"]);
  });
});
