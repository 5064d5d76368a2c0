import { chartGraph } from "@sagascope/core/internal/charts";
import { createChartCache } from "./chart-cache.ts";

/** Chart versions by id, flattened. An id that does not exist is not in the answer. */
export const getChartGraphs = createChartCache(chartGraph);
