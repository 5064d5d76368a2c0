import type { Chart } from "../charts/chart.ts";
import type { CompiledMachine } from "../charts/compile-chart.ts";
import { isWithin } from "../charts/is-within.ts";
import {
  ancestorsOf,
  type IndexedState,
  indexStates,
  type StateIndex,
} from "../charts/state-index.ts";
import { transitionGroupsOf } from "../charts/state-transitions.ts";
import type { JsonObject, JsonValue } from "../kernel/json.ts";
import { isJsonObject } from "../kernel/json.ts";

/** A snapshot migrated to another chart, or all the reasons why it cannot be. */
export type MovedSnapshot =
  | {
      readonly kind: "moved";
      readonly snapshot: JsonObject;
      /** The old and new path of each active state. */
      readonly states: readonly { readonly from: string; readonly to: string }[];
    }
  | { readonly kind: "refused"; readonly problems: readonly string[] };

/**
 * Move a snapshot's active states to another chart, leaving its context unchanged. A state keeps its path unless the
 * mapping names it or an ancestor: `{ "steps": "phases" }` moves `steps.pay` to `phases.pay`. History that refers to
 * removed states is dropped.
 *
 * @param states - paths of the active leaf states
 * @param mapping - old path to new path
 */
export function moveSnapshot(
  machine: CompiledMachine,
  snapshot: JsonObject,
  states: readonly string[],
  mapping: Readonly<Record<string, string>>,
): MovedSnapshot {
  const index = indexStates(machine.chart);
  const moves = states.map((from) => ({ from, to: mappedPath(from, mapping) }));
  const problems = [
    ...unusedKeys(states, mapping),
    ...moves.flatMap(({ from, to }) => problemOf(index, from, to)),
  ];
  if (problems.length > 0) return { kind: "refused", problems };
  const found = moves.flatMap(({ to }) => index.byPath.get(to) ?? []);
  const clash = clashOf(found);
  if (clash !== undefined) return { kind: "refused", problems: [clash] };
  const { value } = machine.internals.interpreter.resolveState({
    value: nestedValueOf(found) as never,
    context: {},
  });
  return {
    kind: "moved",
    states: moves,
    snapshot: {
      status: "active",
      value: value as JsonValue,
      context: snapshot.context ?? {},
      children: {},
      historyValue: keptHistory(machine.chart, snapshot.historyValue),
      ...(snapshot.deferred === undefined ? {} : { deferred: snapshot.deferred }),
    },
  };
}

/** The calls and timers that a chart's active states declare. Needs only the chart, not its logic. */
export function declaredIn(
  chart: Chart,
  states: readonly string[],
): { readonly calls: ReadonlySet<string>; readonly timers: ReadonlySet<string> } {
  const index = indexStates(chart);
  const leaves = [index.root, ...states.flatMap((path) => index.byPath.get(path) ?? [])];
  const active = new Set(leaves.flatMap((leaf) => [leaf, ...ancestorsOf(leaf)]));
  const timers = [...active]
    .flatMap(transitionGroupsOf)
    .filter(({ kind }) => kind === "after")
    .map(({ xstateType }) => xstateType);
  return {
    calls: new Set([...active].flatMap(({ state }) => (state.invoke ?? []).map(({ id }) => id))),
    timers: new Set(timers),
  };
}

/** Apply the longest mapping key that matches the state or one of its ancestors. */
function mappedPath(path: string, mapping: Readonly<Record<string, string>>): string {
  const [key] = Object.keys(mapping)
    .filter((from) => matchesKey(path, from))
    .sort((first, second) => second.length - first.length);
  return key === undefined ? path : `${mapping[key]}${path.slice(key.length)}`;
}

/** The empty key does not stand for all states. */
function matchesKey(path: string, key: string): boolean {
  return key === "" ? path === "" : isWithin(path, key);
}

function unusedKeys(
  states: readonly string[],
  mapping: Readonly<Record<string, string>>,
): readonly string[] {
  return Object.keys(mapping)
    .filter((from) => !states.some((path) => matchesKey(path, from)))
    .map((from) => `the instance is not in state '${from}', which the mapping names`);
}

function problemOf(index: StateIndex, from: string, to: string): readonly string[] {
  const state = index.byPath.get(to);
  if (state === undefined || to === "") {
    return [
      from === to
        ? `state '${from}' does not exist in the target version: map it to another state`
        : `state '${to}' does not exist in the target version, so '${from}' cannot be mapped to it`,
    ];
  }
  if (state.kind === "history") return [`state '${to}' is a history state: it cannot be active`];
  const isEnd = state.kind === "final" && state.parent === index.root;
  return isEnd ? [`state '${to}' is final: send the event that leads there, or cancel`] : [];
}

/**
 * Why these states cannot all be active at once; undefined if they can. Two states can be active together only if their
 * least common ancestor is parallel.
 */
function clashOf(states: readonly IndexedState[]): string | undefined {
  for (const [at, one] of states.entries()) {
    for (const other of states.slice(at + 1)) {
      if (one.path === other.path) return `two active states would both become '${one.path}'`;
      if (!canBothBeActive(one, other)) {
        return `states '${one.path}' and '${other.path}' cannot be active at once in the target version`;
      }
    }
  }
  return undefined;
}

function canBothBeActive(one: IndexedState, other: IndexedState): boolean {
  const lineage = (state: IndexedState): IndexedState[] =>
    state.parent === undefined ? [state] : [...lineage(state.parent), state];
  const [first, second] = [lineage(one), lineage(other)];
  const parting = first.findIndex((state, at) => second[at]?.path !== state.path);
  // One state is an ancestor of the other, so both can be active.
  if (parting < 0 || second[parting] === undefined) return true;
  return first[parting - 1]?.kind === "parallel";
}

type NestedValue = { [key: string]: NestedValue };

function nestedValueOf(states: readonly IndexedState[]): NestedValue {
  const root: NestedValue = Object.create(null);
  for (const { keys } of states) {
    let at = root;
    for (const key of keys) {
      at[key] ??= Object.create(null) as NestedValue;
      at = at[key];
    }
  }
  return root;
}

/** The entries of a history value whose states exist in the chart. */
export function keptHistory(chart: Chart, history: JsonValue | undefined): JsonObject {
  if (!isJsonObject(history)) return {};
  const index = indexStates(chart);
  const isKnown = (nodes: JsonValue) =>
    (nodes as readonly { readonly id: string }[]).every(({ id }) => index.byId.has(id));
  const kept = Object.entries(history).filter(
    ([id, nodes]) => index.byId.has(id) && isKnown(nodes),
  );
  return Object.fromEntries(kept);
}
