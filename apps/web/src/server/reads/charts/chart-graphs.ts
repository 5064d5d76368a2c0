import { chartGraph } from "@sagascope/core/internal/charts";
import { createChartCache } from "./chart-cache.ts";

/** Flattened chart versions by id. Unknown ids are omitted. */
export const getChartGraphs = createChartCache(chartGraph);
