import type { Chart, ChartState } from "./chart.ts";
import { joinPath } from "./chart-problems.ts";

/** The type of a state node. */
export type StateKind = "atomic" | "compound" | "parallel" | "final" | "history";

/** A chart's state with its position in the tree. */
export interface IndexedState {
  /** Keys from the root down, dotted, without the machine id; empty for the root. */
  readonly path: string;
  readonly keys: readonly string[];
  /** The XState id: the explicit one, or else the machine id plus the path. */
  readonly id: string;
  readonly kind: StateKind;
  readonly state: ChartState;
  /** The path in the chart's JSON, for error messages: `states.pay`. */
  readonly place: string;
  readonly parent: IndexedState | undefined;
  readonly children: readonly IndexedState[];
}

/** All states of a chart, indexed by path and by id. */
export interface StateIndex {
  readonly root: IndexedState;
  /** Document order: a parent, then its children. */
  readonly all: readonly IndexedState[];
  readonly byPath: ReadonlyMap<string, IndexedState>;
  readonly byId: ReadonlyMap<string, IndexedState>;
}

type MutableState = IndexedState & { readonly children: IndexedState[] };

/** Index the states of a parsed chart. For a duplicate id, the first state wins. */
export function indexStates(chart: Chart): StateIndex {
  const root = buildState(chart, [], chart.id, "", undefined);
  const all: IndexedState[] = [];
  const byPath = new Map<string, IndexedState>();
  const byId = new Map<string, IndexedState>();
  const stack: MutableState[] = [root];
  for (let at = stack.pop(); at !== undefined; at = stack.pop()) {
    all.push(at);
    byPath.set(at.path, at);
    if (!byId.has(at.id)) byId.set(at.id, at);
    const children = buildChildren(at, chart.id);
    at.children.push(...children);
    stack.push(...children.reverse());
  }
  return { root, all, byPath, byId };
}

function buildChildren(parent: MutableState, machineId: string): MutableState[] {
  return Object.entries(parent.state.states ?? {}).map(([key, state]) => {
    const keys = [...parent.keys, key];
    const id = state.id ?? [machineId, ...keys].join(".");
    return buildState(state, keys, id, joinPath(joinPath(parent.place, "states"), key), parent);
  });
}

function buildState(
  state: ChartState,
  keys: readonly string[],
  id: string,
  place: string,
  parent: IndexedState | undefined,
): MutableState {
  return {
    path: keys.join("."),
    keys,
    id,
    kind: kindOf(state),
    state,
    place,
    parent,
    children: [],
  };
}

function kindOf(state: ChartState): StateKind {
  if (state.type !== undefined) return state.type;
  return state.states === undefined ? "atomic" : "compound";
}

/** The states from `state`'s parent up to the root. */
export function ancestorsOf(state: IndexedState): IndexedState[] {
  const ancestors: IndexedState[] = [];
  for (let at = state.parent; at !== undefined; at = at.parent) ancestors.push(at);
  return ancestors;
}

/**
 * Resolve a target as XState v5 does: `#id`, `#id.child`, `.child` relative to the source, and otherwise relative to
 * its parent. Unlike XState, this also finds ids that contain dots.
 */
export function findTarget(
  index: StateIndex,
  source: IndexedState,
  target: string,
): IndexedState | undefined {
  if (target.startsWith("#")) return findById(index, target.slice(1));
  if (target.startsWith(".")) return descend(source, target.slice(1).split("."));
  return source.parent === undefined ? undefined : descend(source.parent, target.split("."));
}

function findById(index: StateIndex, text: string): IndexedState | undefined {
  for (let end = text.length; end > 0; end = text.lastIndexOf(".", end - 1)) {
    const start = index.byId.get(text.slice(0, end));
    if (start !== undefined) {
      return end === text.length ? start : descend(start, text.slice(end + 1).split("."));
    }
  }
  return undefined;
}

function descend(from: IndexedState, keys: readonly string[]): IndexedState | undefined {
  let at: IndexedState | undefined = from;
  for (const key of keys) at = at?.children.find((child) => child.keys.at(-1) === key);
  return at;
}
