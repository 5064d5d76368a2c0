import type { Chart } from "./chart.ts";
import { hasTransitionOn, laterUseOf, liesBehindEvent } from "./reachability.ts";

/** What a chart can do with an event in the given states and in those reachable from them. Guards are assumed to pass. */
export interface EventOutlook {
  /** Whether an active state has a transition for it. */
  readonly hasTransition: boolean;
  /** Whether a state that may follow has a transition for it. */
  readonly isTakenLater: boolean;
  /** Whether such later transitions exist, and each of them has no action and leads back to a currently active state. */
  readonly onlyRestoresState: boolean;
  /** Whether every path from the chart's start to the active states includes a transition on the event. */
  readonly isPrerequisite: boolean;
}

/** Bounds the cache of a chart with wildcards or many parallel regions. */
const OUTLOOKS_MAX = 1_000;

const outlooks = new WeakMap<Chart, Map<string, EventOutlook>>();

/** The outlook of an event in the given states. The result is cached, because computing it searches the whole chart. */
export function eventOutlookOf(
  chart: Chart,
  states: readonly string[],
  event: string,
): EventOutlook {
  const cached = outlooks.get(chart) ?? new Map<string, EventOutlook>();
  outlooks.set(chart, cached);
  const key = JSON.stringify([event, states]);
  const known = cached.get(key);
  if (known !== undefined) return known;
  const outlook = {
    hasTransition: hasTransitionOn(chart, event, states),
    ...laterUseOf(chart, states, event),
    isPrerequisite: liesBehindEvent(chart, states, event),
  };
  if (cached.size >= OUTLOOKS_MAX) cached.clear();
  cached.set(key, outlook);
  return outlook;
}
