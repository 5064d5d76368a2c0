import { isCompensating } from "./compensating.ts";
import type { ChartGraph, GraphInvoke, GraphState } from "./graph.ts";
import { isWithin } from "./is-within.ts";
import type { RepeatedWait } from "./logic.ts";
import { OVERDUE_TAG } from "./overdue-tag.ts";

/** Time limits that are defined outside the chart. */
export interface TimeLimits {
  /** The maximum number of repetitions and the total duration of each named delay. */
  readonly waits: Readonly<Record<string, RepeatedWait>>;
  /** By the path of a transient state that closes a loop: how often the states of that loop may run. */
  readonly loops?: ReadonlyMap<string, Pick<RepeatedWait, "timesMax">>;
  /** The maximum duration of a call, including retries and backoff; undefined if unknown. */
  callMs(invoke: GraphInvoke): number | undefined;
}

/**
 * The largest time budget, about 30 years. A larger budget is meaningless, and could exceed the store's timestamp
 * range.
 */
export const BUDGET_MAX_MS = 1e12;
const DELAY_PREFIX = "after.";

/**
 * The maximum time until an instance finishes or starts compensating: the sum, over all non-transient states, of the
 * time that timers, calls and step retries allow. The initial idle state and compensation have no timeout, so they are
 * excluded. Returns undefined if there is no bound: another state waits for an event without a timer, a delay is
 * computed, or the chart has a cycle other than a bounded retry or loop. A chart that tags its overdue states has none
 * either, because an exceeded budget would keep its instance overdue after it has moved on.
 */
export function timeBudgetMs(graph: ChartGraph, limits: TimeLimits): number | undefined {
  if (graph.states.some(({ tags }) => tags.includes(OVERDUE_TAG))) return undefined;
  const chart = walkable(graph);
  const retries = new Map([...retriesOf(chart, limits), ...(limits.loops ?? [])]);
  if (hasCycle(chart, new Set(retries.keys()))) return undefined;
  const stableStates = chart.states.filter(
    (state) => !isIdle(chart, state) && isStable(chart, state),
  );
  if (stableStates.length === 0) return undefined;
  const sum = stableStates.reduce((all, state) => {
    const longest = longestMs(chart, state, limits);
    return all + (longest ?? Number.NaN) * visitsMax(chart, state, retries);
  }, 0);
  return sum <= BUDGET_MAX_MS ? sum : undefined;
}

/** A chart without its compensating states, plus each state's successors. */
interface WalkableChart extends ChartGraph {
  readonly byPath: ReadonlyMap<string, GraphState>;
  next(path: string): readonly string[];
}

function walkable(graph: ChartGraph): WalkableChart {
  const states = graph.states.filter(({ path }) => !isCompensating(path));
  const byPath = new Map(states.map((state) => [state.path, state]));
  const transitions = graph.transitions.map((each) => ({
    ...each,
    to: each.to.filter((path) => byPath.has(path)),
  }));
  const chart = { id: graph.id, states, transitions, byPath };
  const known = new Map(states.map(({ path }) => [path, nextPaths(chart, path)]));
  return { ...chart, next: (path) => known.get(path) ?? [] };
}

/** A state's successors: its initial children, and the targets of its own and its ancestors' transitions. */
function nextPaths(
  { states, transitions, byPath }: Omit<WalkableChart, "next">,
  path: string,
): string[] {
  const state = byPath.get(path);
  const children = states.filter((each) => each.parent === path).map((each) => each.path);
  const entered =
    state?.initial === undefined ? (state?.kind === "parallel" ? children : []) : [state.initial];
  const taken = transitions.filter(({ from }) => isWithin(path, from));
  return [...entered, ...taken.flatMap(({ to }) => to)];
}

/** The backoff states between attempts, each with its maximum number of visits. */
function retriesOf(
  { states }: WalkableChart,
  { waits }: TimeLimits,
): ReadonlyMap<string, RepeatedWait> {
  return new Map(
    states.flatMap(({ path, afters }) => {
      const [label = "", ...others] = afters;
      const wait = waits[label.slice(DELAY_PREFIX.length)];
      return others.length > 0 || wait === undefined ? [] : [[path, wait] as const];
    }),
  );
}

/** Whether the chart has a cycle that does not pass through a backoff state. */
function hasCycle(chart: WalkableChart, retries: ReadonlySet<string>): boolean {
  const visiting = new Set<string>();
  const left = new Set<string>(retries);
  const visit = (path: string): boolean => {
    if (left.has(path)) return false;
    if (visiting.has(path)) return true;
    visiting.add(path);
    if (chart.next(path).some(visit)) return true;
    visiting.delete(path);
    left.add(path);
    return false;
  };
  return chart.states.some(({ path }) => visit(path));
}

/** The maximum number of visits to a state: 1, multiplied by `timesMax` for each retry loop that contains it. */
function visitsMax(
  chart: WalkableChart,
  { path }: GraphState,
  retries: ReadonlyMap<string, Pick<RepeatedWait, "timesMax">>,
): number {
  return [...retries].reduce((visits, [retry, { timesMax }]) => {
    const again = retry !== path && reaches(chart, retry, path) && reaches(chart, path, retry);
    return again ? visits * timesMax : visits;
  }, 1);
}

function reaches({ next }: WalkableChart, from: string, to: string): boolean {
  const seen = new Set<string>();
  const open = [from];
  for (let at = open.pop(); at !== undefined; at = open.pop()) {
    if (at === to) return true;
    if (seen.has(at)) continue;
    seen.add(at);
    open.push(...next(at));
  }
  return false;
}

/** Whether this is the initial state and only an event can exit it, as in a saga that has not started. */
function isIdle(chart: WalkableChart, state: GraphState): boolean {
  let first = chart.byPath.get("");
  while (first?.initial !== undefined) first = chart.byPath.get(first.initial);
  return state.path === first?.path && selfAndAncestors(chart, state).every(isUntimed);
}

function isUntimed({ afters, invokes }: GraphState): boolean {
  return afters.length === 0 && invokes.length === 0;
}

/** Whether a state is atomic and not transient, that is, has no unguarded `always` transition. */
function isStable({ transitions }: WalkableChart, { path, kind }: GraphState): boolean {
  const isTransient = transitions.some(
    (each) => each.kind === "always" && each.from === path && each.guard === undefined,
  );
  return kind === "atomic" && !isTransient;
}

/**
 * The maximum time spent in a state, taken from the timers of the state and its ancestors, or from their service calls
 * if they have no timers. Undefined if any of those is unbounded.
 */
function longestMs(
  chart: WalkableChart,
  state: GraphState,
  { waits, callMs }: TimeLimits,
): number | undefined {
  const around = selfAndAncestors(chart, state);
  const delays = around.flatMap(({ afters }) =>
    afters.map((label) => {
      const delay = label.slice(DELAY_PREFIX.length);
      return /^\d+$/.test(delay) ? Number(delay) : waits[delay]?.totalMs;
    }),
  );
  const bounds = delays.length > 0 ? delays : around.flatMap(({ invokes }) => invokes.map(callMs));
  const known = bounds.filter((ms) => ms !== undefined);
  return known.length === 0 || known.length < bounds.length ? undefined : Math.max(...known);
}

/** A state and its ancestors, including the root. */
function selfAndAncestors({ byPath }: WalkableChart, state: GraphState): readonly GraphState[] {
  const found: GraphState[] = [];
  for (
    let at: GraphState | undefined = state;
    at;
    at = at.parent === undefined ? undefined : byPath.get(at.parent)
  ) {
    found.push(at);
  }
  return found;
}
