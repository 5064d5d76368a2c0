import type { ChartGraph } from "@sagascope/core/internal/charts";
import { type RunElk, runElk } from "../../../lib/elk/elk-engine.ts";
import { buildDrawing } from "../build/build-drawing.ts";
import type { ChartLayout } from "./chart-layout.ts";
import { layoutInTracks } from "./layout-in-tracks.ts";
import { layoutWithElk } from "./layout-with-elk.ts";

/**
 * Positions every state, arrow and label with ELK, or with `layoutInTracks` if ELK is too slow or fails. The result is
 * deterministic.
 */
export async function layoutChart(graph: ChartGraph, run: RunElk = runElk): Promise<ChartLayout> {
  const drawing = buildDrawing(graph);
  return (await layoutWithElk(drawing, run)) ?? layoutInTracks(drawing);
}
