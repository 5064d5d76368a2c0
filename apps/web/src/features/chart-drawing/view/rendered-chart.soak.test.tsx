// @soak: an imported file sets the size or the seed of these tests.
import { chartGraph, reachabilityOf } from "@sagascope/core/internal/charts";
import { cleanup } from "@testing-library/react";
import { afterEach, describe, expect, it } from "vitest";
import { type StateName, stateStyle } from "../../../ui/state-table.ts";
import { buildDrawing } from "../build/build-drawing.ts";
import { layoutInTracks } from "../layout/layout-in-tracks.ts";
import { marksOf } from "../marks/marks-of.ts";
import { shapeCharts } from "../marks/testing/fixture-charts.ts";
import { machineOf, randomFrom, Walk } from "../marks/testing/random-walk.ts";
import { renderCanvas } from "./testing/render-canvas.tsx";

afterEach(cleanup);

const RUNS = 12; // runs per chart; marks-match-snapshot.soak.test.ts does thousands without rendering
const STEPS_MAX = 8;
const TIMEOUT_MS = 300_000; // rendering is slow on a loaded machine
const AT = new Date(0);

describe("the rendered chart", () => {
  it("highlights as active exactly the states in the engine's snapshot", {
    timeout: TIMEOUT_MS,
  }, () => {
    const random = randomFrom(7);
    const mismatches: string[] = [];
    let several = 0;
    for (const { name, chart } of shapeCharts()) {
      const machine = machineOf(chart, random);
      const graph = chartGraph(machine.chart);
      const layout = layoutInTracks(buildDrawing(graph));
      for (let run = 0; run < RUNS; run += 1) {
        const walk = new Walk(machine);
        for (let at = random(STEPS_MAX + 1); at > 0 && walk.step(random); at -= 1);
        const { states, status } = walk.last;
        const facts = { graph, activeStates: states, status, history: walk.history, now: AT };
        const marks = marksOf({ ...facts, reachability: reachabilityOf(machine.chart, states) });
        const { container } = renderCanvas({ graph, layout, marks });
        const told = states.join(", ");
        const tokens = paths(container, "[data-token]", "token").join(", ");
        const active = activeIn(container, graph).join(", ");
        if (tokens !== told) mismatches.push(`${name}: tokens on ${tokens}, is in ${told}`);
        if (active !== told) mismatches.push(`${name}: marked ${active}, is in ${told}`);
        if (states.length > 1) several += 1;
        cleanup();
      }
    }
    expect([...new Set(mismatches)]).toEqual([]);
    expect(several).toBeGreaterThan(20);
  });
});

function paths(container: HTMLElement, selector: string, key: string): readonly string[] {
  const found = [...container.querySelectorAll<HTMLElement>(selector)];
  return found.map(({ dataset }) => dataset[key] ?? "").sort();
}

/**
 * The leaf states that are rendered as active. Final states have their own styles, so they are recognised by their
 * token.
 */
function activeIn(container: HTMLElement, graph: ReturnType<typeof chartGraph>) {
  const parents = new Set(graph.states.map(({ parent }) => parent));
  const kinds = new Map(graph.states.map(({ path, kind }) => [path, kind]));
  const tokens = new Set(paths(container, "[data-token]", "token"));
  return [...container.querySelectorAll<HTMLElement>("[data-state]")]
    .map(({ dataset }) => ({ path: dataset.state ?? "", mark: dataset.mark as StateName }))
    .filter(({ path }) => !parents.has(path))
    .filter(({ path, mark }) =>
      kinds.get(path) === "final" ? tokens.has(path) && mark !== "rest" : stateStyle(mark).token,
    )
    .map(({ path }) => path)
    .sort();
}
