import { type RunElk, runElk } from "../../../lib/elk/elk-engine.ts";
import type { Drawing } from "../build/drawing.ts";
import type { ChartLayout } from "./chart-layout.ts";
import { type Direction, elkGraph } from "./elk-graph.ts";
import { readElk } from "./elk-result.ts";
import { placeLabels } from "./place-labels.ts";

/**
 * The most states and arrows for which ELK is used. Beyond these limits, ELK takes seconds and produces layouts too
 * long and narrow to read.
 */
const STATES_MAX = 30;
const ARROWS_MAX = 48;
/** If ELK does not answer within this time, the chart is laid out without it. */
const ELK_TIMEOUT_MS = 60_000;

/**
 * Lays out a chart, including nested containers, with ELK's layered algorithm: left to right and, if possible, also top
 * to bottom. Returns `undefined` if the chart is too large or dense, if ELK fails, or if its result has no space for a
 * label.
 */
export async function layoutWithElk(
  drawing: Drawing,
  run: RunElk = runElk,
): Promise<ChartLayout | undefined> {
  if (drawing.nodes.length > STATES_MAX || drawing.edges.length > ARROWS_MAX) return undefined;
  const layout = await attempt(drawing, "RIGHT", run);
  // A chart with regions gets no vertical layout, because regions are separated by horizontal lines and must stay
  // stacked.
  if (layout === undefined || drawing.nodes.some(({ isRegion }) => isRegion)) return layout;
  const vertical = await attempt(drawing, "DOWN", run);
  return vertical ? { ...layout, vertical } : layout;
}

async function attempt(
  drawing: Drawing,
  direction: Direction,
  run: RunElk,
): Promise<ChartLayout | undefined> {
  let timer: ReturnType<typeof setTimeout> | undefined;
  const timeout = new Promise<undefined>((resolve) => {
    timer = setTimeout(resolve, ELK_TIMEOUT_MS, undefined);
  });
  try {
    const placed = await Promise.race([run(elkGraph(drawing, direction)), timeout]);
    return placed && placeLabels(readElk(drawing, placed));
  } catch {
    return undefined; // ELK's network simplex overflows the stack on some dense charts
  } finally {
    clearTimeout(timer);
  }
}
