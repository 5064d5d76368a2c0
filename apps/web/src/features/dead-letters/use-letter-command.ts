import type { Chart } from "@sagascope/core/charts";
import type { Order } from "@/components/command/order.ts";
import {
  type OperatorCommand,
  useOperatorCommand,
} from "@/components/command/use-operator-command.ts";
import { letterVerdict } from "@/components/command/verdict.ts";
import { useLetterChart } from "./use-letter-chart.ts";

/** An operator command on a dead letter, with the chart of the machine that failed. */
export function useLetterCommand(
  letter: { readonly chartId: number | null },
  order: Order | string,
  staleHint?: string,
): OperatorCommand & { readonly chart: Chart | undefined } {
  const chart = useLetterChart(letter);
  return { ...useOperatorCommand(order, { verdictOf: letterVerdict, chart, staleHint }), chart };
}
