import type { Chart } from "./chart.ts";
import { indexStates } from "./state-index.ts";

/**
 * The sorted names of the events that a caller may send to a chart. Excludes XState's internal events, and wildcards,
 * which do not identify an event.
 */
export function consumedEventsOf(chart: Chart): string[] {
  const names = indexStates(chart).all.flatMap(({ state }) => Object.keys(state.on ?? {}));
  const isSent = (name: string) =>
    name !== "*" && !name.endsWith(".*") && !name.startsWith("xstate.");
  return [...new Set(names)].filter(isSent).sort();
}
