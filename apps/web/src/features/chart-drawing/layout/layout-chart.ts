import type { ChartGraph } from "@sagascope/core/internal/charts";
import { type RunElk, runElk } from "../../../lib/elk/elk-engine.ts";
import { buildDrawing } from "../build/build-drawing.ts";
import type { ChartLayout } from "./chart-layout.ts";
import { layoutInTracks } from "./layout-in-tracks.ts";
import { layoutWithElk } from "./layout-with-elk.ts";

/**
 * Places every state, arrow and label of a chart: with ELK, or in tracks where ELK is too slow or fails.
 * The same chart always gets the same layout.
 */
export async function layoutChart(graph: ChartGraph, run: RunElk = runElk): Promise<ChartLayout> {
  const drawing = buildDrawing(graph);
  return (await layoutWithElk(drawing, run)) ?? layoutInTracks(drawing);
}
