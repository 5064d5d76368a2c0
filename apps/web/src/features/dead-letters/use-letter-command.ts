import type { Chart } from "@sagascope/core/charts";
import type { Order } from "@/components/command/order.ts";
import {
  type OperatorCommand,
  useOperatorCommand,
} from "@/components/command/use-operator-command.ts";
import { letterVerdict } from "@/components/command/verdict.ts";
import { useCharts } from "@/trpc/use-charts.ts";

/** An operator command on a dead letter, with the chart of the machine that failed. */
export function useLetterCommand(
  { chartId }: { readonly chartId: number | null },
  order: Order | string,
  staleHint?: string,
): OperatorCommand & { readonly chart: Chart | undefined } {
  const chart = useCharts([chartId ?? undefined])(chartId ?? 0)?.data?.chart;
  return { ...useOperatorCommand(order, { verdictOf: letterVerdict, chart, staleHint }), chart };
}
