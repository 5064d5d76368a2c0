import type { Chart } from "./chart.ts";
import { type ChartProblems, describeChartValue, joinPath } from "./chart-problems.ts";
import { checkDeferral } from "./deferrals.ts";
import {
  ancestorsOf,
  findTarget,
  type IndexedState,
  indexStates,
  type StateIndex,
} from "./state-index.ts";
import { transitionGroupsOf } from "./state-transitions.ts";

/**
 * The maximum number of states; real charts have tens. The checks below compare states pairwise, so the number has to
 * be bounded.
 */
export const CHART_STATES_MAX = 2_000;

/** Checks that need the whole state tree: duplicate ids, transition targets and conflicting invoke ids. */
export function checkStates(chart: Chart, problems: ChartProblems): void {
  const index = indexStates(chart);
  if (index.all.length > CHART_STATES_MAX) {
    problems.add("", `has more than ${CHART_STATES_MAX} states`);
    return;
  }
  for (const state of index.all) {
    if (index.byId.get(state.id) !== state) {
      problems.add(
        joinPath(state.place, "id"),
        `state id ${describeChartValue(state.id)} is used twice`,
      );
    }
    checkTargets(index, state, problems);
    checkHistory(index, state, problems);
    checkInitial(state, problems);
    checkDeferral(state, problems);
  }
  checkInvokeIds(index, problems);
}

function checkTargets(index: StateIndex, state: IndexedState, problems: ChartProblems): void {
  const historySource = state.kind === "history" ? state.state.target : undefined;
  checkTarget(index, state, historySource, joinPath(state.place, "target"), problems);
  for (const group of transitionGroupsOf(state)) {
    for (const [at, transition] of group.transitions.entries()) {
      const place = `${group.place}[${at}].target`;
      checkTarget(index, state, transition.target, place, problems);
    }
  }
}

/**
 * A history state's default target must be a descendant of its parent, as SCXML requires. XState accepts other targets
 * too, and may then compute an invalid configuration.
 */
function checkHistory(index: StateIndex, state: IndexedState, problems: ChartProblems): void {
  if (state.kind !== "history") return;
  for (const target of state.state.target ?? []) {
    const found = findTarget(index, state, target);
    if (found === undefined) continue; // already reported by checkTarget
    const parent = state.parent;
    if (found.kind === "history" || parent === undefined || !ancestorsOf(found).includes(parent)) {
      const place = joinPath(state.place, "target");
      problems.add(
        place,
        `${describeChartValue(target)} must be a state inside '${parent?.path}' and not a history state`,
      );
    }
  }
}

/**
 * Reject an initial history state that has no default target: it would fall back to the parent's initial state, which
 * is itself.
 */
function checkInitial({ state, children, place }: IndexedState, problems: ChartProblems): void {
  const { initial } = state;
  const key = typeof initial === "string" ? initial : initial?.target;
  const first = children.find(({ keys }) => keys.at(-1) === key);
  if (first?.kind !== "history" || first.state.target !== undefined) return;
  problems.add(
    joinPath(place, "initial"),
    `${describeChartValue(key)} is a history state without a target`,
  );
}

function checkTarget(
  index: StateIndex,
  source: IndexedState,
  targets: readonly string[] | undefined,
  place: string,
  problems: ChartProblems,
): void {
  const found: IndexedState[] = [];
  for (const target of targets ?? []) {
    const state = findTarget(index, source, target);
    if (state === undefined)
      problems.add(place, `${describeChartValue(target)} is not a state${hint(source)}`);
    else found.push(state);
  }
  for (const [at, state] of found.entries()) {
    const clash = found.slice(0, at).find((other) => !canBeActiveTogether(other, state));
    if (clash !== undefined) {
      problems.add(place, `'${clash.path}' and '${state.path}' cannot be active at once`);
    }
  }
}

function hint(source: IndexedState): string {
  return source.parent === undefined ? " (from the root write '.child' or '#id')" : "";
}

/**
 * Reject services that may run concurrently and share an invoke id. An effect is identified by that id, and XState
 * would let the second service replace the first.
 */
function checkInvokeIds(index: StateIndex, problems: ChartProblems): void {
  const users = new Map<string, IndexedState[]>();
  for (const state of index.all) {
    for (const [at, { id }] of (state.state.invoke ?? []).entries()) {
      const others = users.get(id) ?? [];
      const clash = others.find((other) => other !== state && canBeActiveTogether(other, state));
      if (clash !== undefined) {
        const place = `${joinPath(state.place, "invoke")}[${at}].id`;
        problems.add(
          place,
          `${describeChartValue(id)} is also a service of '${clash.path}', active at once`,
        );
      }
      users.set(id, [...others, state]);
    }
  }
}

/**
 * Whether two states can be active at once: one is an ancestor of the other, or their least common ancestor is
 * parallel.
 */
function canBeActiveTogether(one: IndexedState, other: IndexedState): boolean {
  const line = [one, ...ancestorsOf(one)];
  const meeting = [other, ...ancestorsOf(other)].find((state) => line.includes(state));
  return meeting === one || meeting === other || meeting?.kind === "parallel";
}
