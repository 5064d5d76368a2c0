import type { ChartGraph } from "@sagascope/core/internal/charts";

const SEPARATOR = "\n";

/**
 * The cache key of a layout. The structure hash covers states, targets, guards, services and delays, but not their
 * declaration order, which affects the drawing, so the key adds that order. Label sizes are left out, since they are
 * computed from the text alone. If there is no hash, the key is the serialised graph.
 */
export function layoutKey(graph: ChartGraph, structureHash: string | undefined): string {
  if (structureHash === undefined) return JSON.stringify(graph);
  return [
    structureHash,
    ...graph.states.map(({ path }) => path),
    ...graph.transitions.map(({ id, publishes }) => `${id} ${publishes?.type ?? ""}`),
  ].join(SEPARATOR);
}
