import type { Chart } from "../../charts/chart.ts";
import { reachabilityOf } from "../../charts/reachability.ts";
import { awaitedEvents, graphOf, initialStatesOf } from "../diagnosis/awaited-events.ts";

const repeatable = new WeakMap<Chart, ReadonlyMap<string, boolean>>();

/**
 * Whether an instance serves one request after another, as a customer's basket does: it never ends, and from every state
 * it can go on to take the event that started it again.
 *
 * @param startEvent - if it is unknown, any event of the initial state counts
 */
export function isLongLived(chart: Chart, startEvent: string | null): boolean {
  const events = repeatable.get(chart) ?? judgeStartEvents(chart);
  repeatable.set(chart, events);
  return events.get(startEvent ?? "") ?? [...events.values()].includes(true);
}

function judgeStartEvents(chart: Chart): ReadonlyMap<string, boolean> {
  const { states, transitions } = graphOf(chart);
  if (states.some(({ kind, parent }) => kind === "final" && parent === "")) return new Map();
  const initial = initialStatesOf(chart);
  const isParallel = (path: string | undefined): boolean =>
    states.some((one) => one.path === path && one.kind === "parallel");
  const regions = states.filter(({ parent }) => isParallel(parent));
  const isWithin = (path: string, outer: string): boolean => `${path}.`.startsWith(`${outer}.`);
  const leaves = states
    .filter(({ kind }) => kind === "atomic" || kind === "final")
    .map(({ path }) => ({ path, left: reachabilityOf(chart, [path]).unreachable }));
  const isRepeatable = (event: string): boolean => {
    const sources = transitions.flatMap((one) => (one.event === event ? one.from : []));
    // A region that does not take the event has no say.
    const others = regions.filter(({ path }) => !sources.some((from) => isWithin(from, path)));
    return leaves
      .filter(({ path }) => !others.some((region) => isWithin(path, region.path)))
      .every(({ left }) => sources.some((from) => !left.includes(from)));
  };
  return new Map(awaitedEvents(chart, initial).map((event) => [event, isRepeatable(event)]));
}
