import type { Chart } from "./chart.ts";
import { statesEnteredBy } from "./enter-states.ts";
import { type GraphTransition, graphTransitionsOf } from "./graph.ts";
import { matchesEvent } from "./matches-event.ts";
import { ancestorsOf, type IndexedState, indexStates, type StateIndex } from "./state-index.ts";
import type { TransitionKind } from "./state-transitions.ts";

/** A transition that can be taken directly from the current configuration. */
export interface NextTransition {
  /** Id of the transition in `chartGraph`. */
  readonly id: string;
  /** The event label: `START`, `after.5000`, `done.invoke.x` … */
  readonly event: string;
  readonly kind: TransitionKind;
  readonly from: string;
  readonly to: readonly string[];
  readonly guard: string | undefined;
}

/** A service that is running or may still run, and the effect of its failure. */
export interface FailureRisk {
  readonly state: string;
  readonly invoke: string;
  readonly src: string;
  /** Whether the state that invokes the service is currently active. */
  readonly isActive: boolean;
  /**
   * Whether the chart handles the service's failure. If not, the triggering envelope is retried, then dead-lettered.
   */
  readonly isHandled: boolean;
  readonly to: readonly string[];
}

/** An instance's possible futures, computed from its chart alone. Every guard is assumed to be able to pass or fail. */
export interface Reachability {
  readonly possibleNext: readonly NextTransition[];
  /** States that may still be entered, in document order. Includes active states that may be re-entered. */
  readonly reachable: readonly string[];
  /** States that are neither active nor reachable. */
  readonly unreachable: readonly string[];
  readonly mayStillFail: readonly FailureRisk[];
}

/**
 * Compute the possible next transitions and the reachable states. This over-approximates: a reachable state is never
 * reported as unreachable, but the reverse can happen, because guards are not evaluated and combinations of regions are
 * not tracked.
 *
 * @param activeStates paths as in `StepResult.states`; unknown paths, from another version of the chart, are ignored
 */
export function reachabilityOf(chart: Chart, activeStates: readonly string[]): Reachability {
  const index = indexStates(chart);
  const active = activeConfiguration(index, activeStates);
  const hasEnded = isComplete(index.root, active);
  const entered = hasEnded ? new Set<IndexedState>() : enterable(chart, index, active);
  const rest = index.all.filter((state) => !active.has(state) && !entered.has(state));
  const alive = hasEnded ? [] : index.all.filter((at) => active.has(at) || entered.has(at));
  return {
    possibleNext: hasEnded ? [] : nextTransitions(chart, index, active),
    reachable: pathsOf(index.all.filter((state) => entered.has(state))),
    unreachable: pathsOf(rest.filter(({ kind }) => kind !== "history")),
    mayStillFail: alive.flatMap((state) => risksOf(chart, index, state, active.has(state))),
  };
}

/**
 * Whether every way from the chart's start to these states has a transition on the event. Guards are assumed to pass.
 */
export function liesBehindEvent(chart: Chart, states: readonly string[], event: string): boolean {
  const index = indexStates(chart);
  const start = statesEnteredBy(index, index.root, { to: [index.root.path], reenter: true });
  const initial = new Set([index.root, ...start]);
  const isOther = (one: GraphTransition): boolean =>
    one.kind !== "event" || !matchesEvent(event, one.event);
  const entered = enterable(chart, index, initial, isOther);
  return [...activeConfiguration(index, states)].some(
    (state) => !initial.has(state) && !entered.has(state),
  );
}

/** What the transitions for an event would do in the states that may follow the given ones. See `EventOutlook`. */
export function laterUseOf(
  chart: Chart,
  states: readonly string[],
  event: string,
): { readonly isTakenLater: boolean; readonly onlyRestoresState: boolean } {
  const index = indexStates(chart);
  const active = activeConfiguration(index, states);
  const later = (isComplete(index.root, active) ? [] : [...enterable(chart, index, active)])
    .flatMap((state) => graphTransitionsOf(chart, index, state))
    .filter((one) => one.kind === "event" && matchesEvent(event, one.event));
  const isActive = (state: IndexedState | undefined): boolean =>
    state !== undefined && (state.kind === "history" ? isActive(state.parent) : active.has(state));
  const restores = ({ to, actions, publishes }: GraphTransition): boolean =>
    actions.length === 0 &&
    publishes === undefined &&
    to.every((path) => isActive(index.byPath.get(path)));
  const isTakenLater = later.length > 0;
  return { isTakenLater, onlyRestoresState: isTakenLater && later.every(restores) };
}

/** The states in which an event has an effect, in document order. */
export function statesTaking(chart: Chart, event: string): string[] {
  const index = indexStates(chart);
  return pathsOf(index.all.filter((state) => hasEffectIn(chart, index, state, event)));
}

/** Whether a state has a transition of its own for an event, other than one that does nothing. */
export function hasEffectIn(
  chart: Chart,
  index: StateIndex,
  state: IndexedState,
  event: string,
): boolean {
  return graphTransitionsOf(chart, index, state)
    .filter((one) => one.kind === "event" && matchesEvent(event, one.event))
    .some(
      ({ to, actions, publishes }) => to.length + actions.length > 0 || publishes !== undefined,
    );
}

/** Whether one of these states or their ancestors has a transition for an event. Without `states`, any state counts. */
export function hasTransitionOn(chart: Chart, event: string, states?: readonly string[]): boolean {
  const index = indexStates(chart);
  return [...(states ? activeConfiguration(index, states) : [index.root, ...index.all])]
    .flatMap((state) => graphTransitionsOf(chart, index, state))
    .some((one) => one.kind === "event" && matchesEvent(event, one.event));
}

function pathsOf(states: readonly IndexedState[]): string[] {
  return states.map(({ path }) => path).filter((path) => path !== "");
}

function activeConfiguration(index: StateIndex, paths: readonly string[]): Set<IndexedState> {
  const states = paths.flatMap((path) => index.byPath.get(path) ?? []);
  return new Set([index.root, ...states.flatMap((state) => [state, ...ancestorsOf(state)])]);
}

/**
 * The transitions of all active states. An unguarded transition shadows its ancestors' transitions for the same event.
 */
function nextTransitions(
  chart: Chart,
  index: StateIndex,
  active: ReadonlySet<IndexedState>,
): NextTransition[] {
  const found = new Map<string, NextTransition>();
  const leaves = [...active].filter(({ children }) => !children.some((child) => active.has(child)));
  for (const leaf of leaves) {
    const settled = new Set<string>();
    for (const state of [leaf, ...ancestorsOf(leaf)]) {
      const candidates = graphTransitionsOf(chart, index, state).filter(({ kind }) =>
        canTrigger(kind, state, active),
      );
      for (const candidate of untilUnguarded(candidates, settled)) {
        const { id, event, kind, from, to, guard } = candidate;
        found.set(id, { id, event, kind, from, to, guard });
      }
    }
  }
  return [...found.values()];
}

function untilUnguarded(
  candidates: readonly GraphTransition[],
  settled: Set<string>,
): GraphTransition[] {
  return candidates.filter((candidate) => {
    const trigger = triggerOf(candidate);
    if (settled.has(trigger)) return false;
    if (candidate.guard === undefined) settled.add(trigger);
    return true;
  });
}

/**
 * A key that identifies a transition's trigger. For timers, services and done events it includes the source state,
 * because a parent and its child may each have their own `after.200`.
 */
function triggerOf({ kind, event, from }: GraphTransition): string {
  return kind === "event" || kind === "always" ? event : `${from}|${event}`;
}

/**
 * Whether a transition of this kind can fire, given the states in `within`. `onDone` requires `state` to be complete;
 * other transitions only require it to be active.
 */
function canTrigger(
  kind: TransitionKind,
  state: IndexedState,
  within: ReadonlySet<IndexedState>,
): boolean {
  return kind !== "stateDone" || isComplete(state, within);
}

function isComplete(state: IndexedState, within: ReadonlySet<IndexedState>): boolean {
  if (state.kind === "final") return within.has(state);
  if (state.kind === "parallel") {
    return state.children.every((child) => child.kind === "history" || isComplete(child, within));
  }
  return state.children.some((child) => child.kind === "final" && within.has(child));
}

/** Compute the set of enterable states as a fixed point. */
function enterable(
  chart: Chart,
  index: StateIndex,
  active: ReadonlySet<IndexedState>,
  isUsable: (transition: GraphTransition) => boolean = () => true,
): Set<IndexedState> {
  const entered = new Set<IndexedState>();
  const alive = new Set(active);
  let waiting = index.all.flatMap((source) =>
    graphTransitionsOf(chart, index, source)
      .filter(isUsable)
      .map((transition) => ({ source, transition })),
  );
  for (let grew = true; grew; ) {
    const ready = new Set(
      waiting.filter(
        ({ source, transition }) => alive.has(source) && canTrigger(transition.kind, source, alive),
      ),
    );
    waiting = waiting.filter((one) => !ready.has(one));
    for (const { source, transition } of ready) {
      for (const state of statesEnteredBy(index, source, transition)) entered.add(state);
    }
    for (const state of entered) alive.add(state);
    grew = ready.size > 0;
  }
  return entered;
}

function risksOf(
  chart: Chart,
  index: StateIndex,
  state: IndexedState,
  isActive: boolean,
): FailureRisk[] {
  const invokes = state.state.invoke ?? [];
  if (invokes.length === 0) return []; // fast path: most states invoke nothing
  const transitions = graphTransitionsOf(chart, index, state);
  return invokes.map(({ id, src }) => {
    const handlers = transitions.filter(({ event }) => event === `error.platform.${id}`);
    return {
      state: state.path,
      invoke: id,
      src,
      isActive,
      isHandled: handlers.length > 0,
      to: [...new Set(handlers.flatMap(({ to }) => to))],
    };
  });
}
