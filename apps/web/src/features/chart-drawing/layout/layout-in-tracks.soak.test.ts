import { parseChart } from "@sagascope/core/charts";
import { chartGraph } from "@sagascope/core/internal/charts";
import fc from "fast-check";
import { describe, expect, it } from "vitest";
import charts from "../../../../../../packages/core/golden/charts.json" with { type: "json" };
import sagas from "../../../../../../packages/core/golden/sagas.json" with { type: "json" };
import { sized } from "../../../../../../packages/core/src/testing/fixtures/soak.ts";
import { buildDrawing } from "../build/build-drawing.ts";
import { layoutChart } from "./layout-chart.ts";
import { layoutInTracks } from "./layout-in-tracks.ts";
import { largeCharts } from "./testing/large-charts.ts";
import { findLayoutFaults } from "./testing/layout-faults.ts";
import { longNameCharts } from "./testing/long-name-charts.ts";

const TIMEOUT_MS = 300_000; // property tests are slow on a loaded machine
const graphOf = (chart: unknown) => chartGraph(parseChart(chart));
const inTracks = (chart: unknown) => layoutInTracks(buildDrawing(graphOf(chart)));

describe("layoutInTracks", () => {
  it.each([...charts, ...sagas].map(({ name, chart }) => [name, chart] as const))(
    "lays out %s without overlaps, including labels",
    (_name, chart) => {
      const layout = inTracks(chart);
      expect(findLayoutFaults(layout)).toEqual([]);
    },
  );

  it("lays out random charts without overlaps and with every arrow labelled", {
    timeout: TIMEOUT_MS,
  }, () => {
    fc.assert(
      fc.property(longNameCharts, (chart) => {
        expect(findLayoutFaults(inTracks(chart))).toEqual([]);
      }),
      { numRuns: sized(60, 300) },
    );
  });

  it("reserves label space at a compound state's left edge for arrows from that state to its children", () => {
    const { nodes, edges } = inTracks({
      id: "m",
      initial: "a",
      states: {
        a: {
          initial: "b",
          on: { RESET: ".b", SKIP_ALL_OF_IT: ".c" },
          states: { b: { on: { X: "c" } }, c: {} },
        },
      },
    });
    const left = nodes.find(({ path }) => path === "a")?.box.x ?? 0;
    const own = edges.filter(({ from }) => from === "a");
    expect(own.map(({ label }) => label?.lines)).toEqual([["RESET"], ["SKIP_ALL_OF_IT"]]);
    for (const { label, points } of own) {
      expect(points[0]?.x).toBe(left);
      expect(label?.box.x).toBe(left + 5);
      expect((label?.box.y ?? 0) + (label?.box.height ?? 0)).toBeLessThan(points[0]?.y ?? 0);
    }
  });

  it.each(Object.entries(largeCharts(200)))(
    "lays out a 200-state chart (%s) with every label and an aspect ratio under 4:1",
    async (_name, chart) => {
      const layout = await layoutChart(graphOf(chart));
      expect(layout.by).toBe("tracks");
      expect(findLayoutFaults(layout)).toEqual([]);
      expect(layout.edges.filter(({ lines, label }) => lines.length > 0 && !label)).toEqual([]);
      expect(layout.width / layout.height).toBeLessThan(4);
      expect(layout.height / layout.width).toBeLessThan(4);
    },
    TIMEOUT_MS,
  );

  it("merges arrows that have the same target", () => {
    const states = { a: { on: { STOP: "z" } }, b: { on: { STOP: "z" } }, z: {} };
    const { edges } = inTracks({
      id: "m",
      initial: "a",
      states: { ...states, a: { on: { STOP: "z", GO: "b" } } },
    });
    const ends = edges.filter(({ to }) => to === "z").map(({ points }) => points.at(-1));
    expect(ends[0]).toEqual(ends[1]);
  });
});

describe("layoutChart", () => {
  it("uses ELK to lay out random charts without overlaps and with every arrow labelled", {
    timeout: TIMEOUT_MS,
  }, async () => {
    await fc.assert(
      fc.asyncProperty(longNameCharts, async (chart) => {
        expect(findLayoutFaults(await layoutChart(graphOf(chart)))).toEqual([]);
      }),
      { numRuns: sized(10, 40) },
    );
  });
});
