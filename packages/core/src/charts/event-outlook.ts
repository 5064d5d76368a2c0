import type { Chart } from "./chart.ts";
import { hasTransitionOn, laterUseOf, liesBehindEvent } from "./reachability.ts";

/** What a chart can do with an event, from given states on. Guards are assumed to pass. */
export interface EventOutlook {
  /** Whether an active state has a transition for it. */
  readonly hasTransition: boolean;
  /** Whether a state that may follow has a transition for it. */
  readonly isTakenLater: boolean;
  /** Whether there are such transitions, and each of them has no action and leads back to an active state. */
  readonly onlyRestoresState: boolean;
  /** Whether every path from the chart's start to the active states has a transition on it. */
  readonly isPrerequisite: boolean;
}

/** Bounds the cache of a chart with wildcards or many parallel regions. */
const OUTLOOKS_MAX = 1_000;

const outlooks = new WeakMap<Chart, Map<string, EventOutlook>>();

/** Cached, because it searches the whole chart. */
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
