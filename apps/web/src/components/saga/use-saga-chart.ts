import type { Chart } from "@sagascope/core/charts";
import { skipToken, useQuery } from "@tanstack/react-query";
import { useTRPC } from "@/trpc/react.tsx";

/** The chart that a saga is on; undefined while it loads, and for any other instance. */
export function useSagaChart(
  at: { readonly machineId: string; readonly subject: string } | undefined,
): Chart | undefined {
  const { instances } = useTRPC();
  const key = at && { machineId: at.machineId, subject: at.subject };
  const chartId = useQuery(instances.saga.queryOptions(key ?? skipToken)).data?.chartId;
  return useQuery(
    instances.chart.queryOptions(chartId === undefined ? skipToken : { chartId }, {
      staleTime: Number.POSITIVE_INFINITY,
    }),
  ).data?.chart;
}
