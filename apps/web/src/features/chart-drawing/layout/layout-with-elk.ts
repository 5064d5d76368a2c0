import { type RunElk, runElk } from "../../../lib/elk/elk-engine.ts";
import type { Drawing } from "../build/drawing.ts";
import type { ChartLayout } from "./chart-layout.ts";
import { type Direction, elkGraph } from "./elk-graph.ts";
import { readElk } from "./elk-result.ts";
import { placeLabels } from "./place-labels.ts";

/** ELK takes seconds for more than this, and draws ribbons that nobody can read. */
const STATES_MAX = 30;
const ARROWS_MAX = 48;
/** If ELK does not answer within this time, the chart is laid out without it. */
const ELK_MS_MAX = 60_000;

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
  let limit: ReturnType<typeof setTimeout> | undefined;
  const silence = new Promise<undefined>((resolve) => {
    limit = setTimeout(resolve, ELK_MS_MAX, undefined);
  });
  try {
    const placed = await Promise.race([run(elkGraph(drawing, direction)), silence]);
    return placed && placeLabels(readElk(drawing, placed));
  } catch {
    return undefined; // its network simplex overflows its stack on some dense charts
  } finally {
    clearTimeout(limit);
  }
}
