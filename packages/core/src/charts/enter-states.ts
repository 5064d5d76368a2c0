import { ancestorsOf, findTarget, type IndexedState, type StateIndex } from "./state-index.ts";

/** The part of a transition that decides which states it enters. */
interface Move {
  readonly to: readonly string[];
  readonly reenter: boolean;
}

interface Entry {
  readonly entered: Set<IndexedState>;
  /** States whose default descendants have been entered already. */
  readonly expanded: Set<IndexedState>;
}

/**
 * The entry set of a transition, as XState v5 and SCXML compute it, including states that are exited and re-entered. It
 * contains the targets, their default descendants, their ancestors below the transition domain, and the default
 * descendants of the other regions of every parallel state involved, including the domain.
 *
 * For a history state the result is an over-approximation: it contains every state that the history could restore.
 */
export function statesEnteredBy(
  index: StateIndex,
  source: IndexedState,
  { to, reenter }: Move,
): ReadonlySet<IndexedState> {
  const entry: Entry = { entered: new Set(), expanded: new Set() };
  const declared = to.flatMap((path) => index.byPath.get(path) ?? []);
  const targets = effectiveTargets(index, declared);
  if (targets.length === 0) return entry.entered;
  const domain = domainOf(index, source, targets, reenter);
  enterBelow(index, targets, domain, entry);
  // Without `reenter`, a self-transition enters only the source's children. If it targets a history state, XState
  // re-enters the source anyway.
  const isByHistory = declared.some(({ kind }) => kind === "history");
  if (domain === source && !isByHistory) entry.entered.delete(source);
  return entry.entered;
}

/**
 * The transition domain: the state that stays active while its descendants change. Undefined if the root itself is
 * exited.
 */
function domainOf(
  { root }: StateIndex,
  source: IndexedState,
  targets: readonly IndexedState[],
  reenter: boolean,
): IndexedState | undefined {
  if (!reenter && targets.every((target) => target === source || isWithin(target, source))) {
    return source;
  }
  const [first, ...others] = [...targets, source];
  const shared = ancestorsOf(first ?? source).find((ancestor) =>
    others.every((other) => isWithin(other, ancestor)),
  );
  return shared ?? (reenter ? undefined : root);
}

/** Enter the targets, their default descendants, and their ancestors below `top`. */
function enterBelow(
  index: StateIndex,
  targets: readonly IndexedState[],
  top: IndexedState | undefined,
  entry: Entry,
): void {
  for (const target of targets) enterWithDescendants(index, target, entry);
  for (const target of targets) {
    for (const ancestor of ancestorsOf(target)) {
      if (ancestor === top) break;
      entry.entered.add(ancestor);
      enterOtherRegions(index, ancestor, targets, entry);
    }
  }
  if (top !== undefined) enterOtherRegions(index, top, targets, entry);
}

/** Regions of a parallel state that contain no target are entered at their initial states. */
function enterOtherRegions(
  index: StateIndex,
  state: IndexedState,
  targets: readonly IndexedState[],
  entry: Entry,
): void {
  if (state.kind !== "parallel") return;
  for (const region of nonHistoryChildren(state)) {
    const containsTarget = targets.some((target) => target === region || isWithin(target, region));
    if (!containsTarget) enterWithDescendants(index, region, entry);
  }
}

function enterWithDescendants(index: StateIndex, start: IndexedState, entry: Entry): void {
  const stack = [start];
  for (let at = stack.pop(); at !== undefined; at = stack.pop()) {
    if (entry.expanded.has(at)) continue;
    entry.expanded.add(at);
    if (at.kind === "history") enterBelow(index, effectiveTargets(index, [at]), at.parent, entry);
    else {
      entry.entered.add(at);
      stack.push(...defaultChildren(at));
    }
  }
}

/** Replace each history state in `targets` with every state that it may restore. */
function effectiveTargets(index: StateIndex, targets: readonly IndexedState[]): IndexedState[] {
  const found = new Set<IndexedState>(targets);
  for (const state of found) {
    if (state.kind === "history")
      for (const place of historyCandidates(index, state)) found.add(place);
  }
  return [...found].filter(({ kind }) => kind !== "history");
}

/**
 * The chart alone does not determine the recorded history, so this returns every restorable state plus the default
 * targets.
 */
function historyCandidates(index: StateIndex, history: IndexedState): IndexedState[] {
  const places = nonHistoryChildren(history.parent);
  if (history.state.history === "deep") {
    for (const place of places) places.push(...nonHistoryChildren(place));
  }
  const defaults = (history.state.target ?? []).flatMap(
    (target) => findTarget(index, history, target) ?? [],
  );
  return [...places, ...defaults];
}

function isWithin(state: IndexedState, ancestor: IndexedState): boolean {
  return ancestorsOf(state).includes(ancestor);
}

function nonHistoryChildren(state: IndexedState | undefined): IndexedState[] {
  return (state?.children ?? []).filter(({ kind }) => kind !== "history");
}

function defaultChildren(state: IndexedState): IndexedState[] {
  if (state.kind === "parallel") return nonHistoryChildren(state);
  const { initial } = state.state;
  const key = typeof initial === "string" ? initial : initial?.target;
  return state.children.filter((child) => child.keys.at(-1) === key);
}
