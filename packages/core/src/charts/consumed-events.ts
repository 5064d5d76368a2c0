import type { Chart } from "./chart.ts";
import { indexStates } from "./state-index.ts";

/**
 * Names of the events that a caller may send to a chart, sorted. Wildcards are left out: they accept anything, and so
 * say nothing about what the chart is for. So are XState's own events.
 */
export function consumedEventsOf(chart: Chart): string[] {
  const names = indexStates(chart).all.flatMap(({ state }) => Object.keys(state.on ?? {}));
  const isSent = (name: string) =>
    name !== "*" && !name.endsWith(".*") && !name.startsWith("xstate.");
  return [...new Set(names)].filter(isSent).sort();
}
