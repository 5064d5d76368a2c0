import type { ChartGraph } from "@sagascope/core/internal/charts";

const SEPARATOR = "\n";

/**
 * The cache key of a layout. The structure hash covers states, targets, guards, services and delays, but not their
 * declaration order, which affects the drawing. Label sizes need no part in the key, since they are computed from the
 * text alone. A graph without a hash is serialised as its own key.
 */
export function layoutKey(graph: ChartGraph, structureHash: string | undefined): string {
  if (structureHash === undefined) return JSON.stringify(graph);
  return [
    structureHash,
    ...graph.states.map(({ path }) => path),
    ...graph.transitions.map(({ id, publishes }) => `${id} ${publishes?.type ?? ""}`),
  ].join(SEPARATOR);
}
