import { type RunElk, runElk } from "../../../lib/elk/elk-engine.ts";
import type { Drawing } from "../build/drawing.ts";
import type { ChartLayout } from "./chart-layout.ts";
import { type Direction, elkGraph } from "./elk-graph.ts";
import { readElk } from "./elk-result.ts";
import { placeLabels } from "./place-labels.ts";

/** ELK takes seconds for more than this, and draws ribbons that nobody can read. */
const STATES_MAX = 30;
const ARROWS_MAX = 32;

/**
 * Lays out a chart with ELK's layered algorithm, left to right and if possible also top to bottom, nested containers included. `undefined` for charts that are too
 * large or too dense for it, for those that it gives up on, and where it leaves no room for a label.
 */
export async function layoutWithElk(
  drawing: Drawing,
  run: RunElk = runElk,
): Promise<ChartLayout | undefined> {
  if (drawing.nodes.length > STATES_MAX || drawing.edges.length > ARROWS_MAX) return undefined;
  const layout = await attempt(drawing, "RIGHT", run);
  // Regions are separated by horizontal lines, which needs them stacked.
  if (layout === undefined || drawing.nodes.some(({ isRegion }) => isRegion)) return layout;
  const vertical = await attempt(drawing, "DOWN", run);
  return vertical ? { ...layout, vertical } : layout;
}

async function attempt(
  drawing: Drawing,
  direction: Direction,
  run: RunElk,
): Promise<ChartLayout | undefined> {
  try {
    return placeLabels(readElk(drawing, await run(elkGraph(drawing, direction))));
  } catch {
    return undefined; // its network simplex overflows its stack on some dense charts
  }
}
