import type { ChartGraph } from "../../charts/graph.ts";

interface InstanceState {
  readonly status: string;
  readonly states: readonly string[];
}

/**
 * Whether an operator ended an instance without compensation. A saga cancelled with compensation also has the status
 * `cancelled`, but it ends in the final state `failed`, which a terminated instance never does.
 */
export function isTerminated(graph: ChartGraph, { status, states }: InstanceState): boolean {
  return status === "cancelled" && !(states.join() === "failed" && hasSagaShape(graph));
}

/** Whether a saga has accepted a cancellation. Unlike `isCancelling`, this needs only the stored chart, not its code. */
export function hasAcceptedCancellation(graph: ChartGraph, snapshot: unknown): boolean {
  const stored = snapshot as
    | { readonly context?: { readonly cancellation?: { readonly step?: unknown } } }
    | null
    | undefined;
  return typeof stored?.context?.cancellation?.step === "string" && hasSagaShape(graph);
}

/** Whether a chart has the states that the saga builder generates. */
export function hasSagaShape({ states }: ChartGraph): boolean {
  return (
    states.some(({ path }) => path === "steps") &&
    states.some(({ path, kind }) => path === "failed" && kind === "final")
  );
}
