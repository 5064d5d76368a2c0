import type { Chart } from "@sagascope/core/charts";
import { type ChartGraph, chartGraph } from "@sagascope/core/internal/charts";
import { useQueries } from "@tanstack/react-query";
import { useTRPC } from "./react.tsx";

export interface DrawnChart {
  readonly chartId: number;
  readonly version: string;
  readonly structureHash: string;
  readonly chart: Chart;
  readonly graph: ChartGraph;
}

/**
 * Fetch chart versions, each only once because versions are immutable. Returns a function that looks up a version's
 * query by id.
 */
export function useCharts(chartIds: readonly (number | undefined)[]) {
  const trpc = useTRPC();
  const ids = [...new Set(chartIds)].filter((id) => id !== undefined);
  const results = useQueries({
    queries: ids.map((chartId) =>
      trpc.instances.chart.queryOptions(
        { chartId },
        { staleTime: Number.POSITIVE_INFINITY, select: withGraph },
      ),
    ),
  });
  return (chartId: number) => results[ids.indexOf(chartId)];
}

function withGraph(view: Omit<DrawnChart, "graph">): DrawnChart {
  return { ...view, graph: chartGraph(view.chart) };
}
