import type { Chart } from "@sagascope/core/charts";
import { useCharts } from "@/trpc/use-charts.ts";

/** The chart of the machine that failed; undefined while it loads, or if no machine was involved. */
export function useLetterChart({
  chartId,
}: {
  readonly chartId: number | null;
}): Chart | undefined {
  return useCharts([chartId ?? undefined])(chartId ?? 0)?.data?.chart;
}
