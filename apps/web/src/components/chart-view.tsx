import type { ReactNode } from "react";
import { QueryView } from "@/trpc/query-view.tsx";
import type { DrawnChart, useCharts } from "@/trpc/use-charts.ts";

export function ChartView(props: {
  readonly query: ReturnType<ReturnType<typeof useCharts>>;
  readonly children: (chart: DrawnChart) => ReactNode;
}) {
  if (props.query === undefined) return null;
  return (
    <QueryView
      query={props.query}
      what="its chart"
      consequence="The instance may still be running."
      rows={12}
    >
      {props.children}
    </QueryView>
  );
}
