import type { Chart } from "../../charts/chart.ts";
import type { GraphState } from "../../charts/graph.ts";
import { isWithin } from "../../charts/is-within.ts";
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
  return !graphOf(chart).states.some(isEnd) && takesStartAgain(chart, startEvent);
}

/**
 * Like {@link isLongLived}, but the instance may also be closed between two requests, as a wallet is. A payment that returns to
 * its start after a refusal does not count, because a request ends it.
 */
export function takesStartAgain(chart: Chart, startEvent: string | null): boolean {
  const events = repeatable.get(chart) ?? judgeStartEvents(chart);
  repeatable.set(chart, events);
  return events.get(startEvent ?? "") ?? [...events.values()].includes(true);
}

function isEnd({ kind, parent }: GraphState): boolean {
  return kind === "final" && parent === "";
}

function judgeStartEvents(chart: Chart): ReadonlyMap<string, boolean> {
  const { states, transitions } = graphOf(chart);
  const ends = states.filter(isEnd).map(({ path }) => path);
  const endings = transitions.filter(({ to }) => to.some((path) => ends.includes(path)));
  const initial = initialStatesOf(chart);
  const isParallel = (path: string | undefined): boolean =>
    states.some((one) => one.path === path && one.kind === "parallel");
  const regions = states.filter(({ parent }) => isParallel(parent));
  const leaves = states
    .filter((state) => (state.kind === "atomic" || state.kind === "final") && !isEnd(state))
    .map(({ path }) => ({ path, left: reachabilityOf(chart, [path]).unreachable }));
  const isRepeatable = (event: string): boolean => {
    const sources = transitions.flatMap((one) => (one.event === event ? one.from : []));
    const closings = endings
      .filter(({ from }) => from === "" || sources.some((source) => isWithin(source, from)))
      .flatMap((one) => (one.event === event ? [] : one.event));
    if (endings.some((one) => !closings.includes(one.event))) return false;
    // A region that does not take the event has no say.
    const others = regions.filter(({ path }) => !sources.some((from) => isWithin(from, path)));
    return leaves
      .filter(({ path }) => !others.some((region) => isWithin(path, region.path)))
      .every(({ left }) => sources.some((from) => !left.includes(from)));
  };
  return new Map(awaitedEvents(chart, initial).map((event) => [event, isRepeatable(event)]));
}
