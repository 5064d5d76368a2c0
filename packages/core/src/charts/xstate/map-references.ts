import type { Chart, ChartAction, ChartState, ChartTransition } from "../chart.ts";
import { joinPath } from "../chart-problems.ts";

/** Replaces an action or guard. `place` is its chart path, as `deriveState` assigns it. */
type Mapper = (reference: ChartAction, place: string) => ChartAction;

/** A copy of a chart with each of its actions and guards mapped. */
export function mapReferences(chart: Chart, map: Mapper): Chart {
  return mapState(chart, "", map) as Chart;
}

function mapState(state: ChartState, place: string, map: Mapper): ChartState {
  const at = (key: string) => joinPath(place, key);
  const actions = (list: readonly ChartAction[] = [], where: string) =>
    list.map((action, nth) => map(action, `${where}[${nth}]`));
  const group = (list: readonly ChartTransition[] | undefined, where: string) =>
    list?.map((transition, nth) => ({
      ...transition,
      guard: transition.guard && map(transition.guard, `${where}[${nth}].guard`),
      actions: actions(transition.actions, `${where}[${nth}].actions`),
    }));
  const each = <Part>(
    parts: Readonly<Record<string, Part>> | undefined,
    key: string,
    mapPart: (part: Part, where: string) => Part | undefined,
  ) =>
    parts &&
    Object.fromEntries(
      Object.entries(parts).map(([name, part]) => [
        name,
        mapPart(part, joinPath(at(key), name)) ?? part,
      ]),
    );
  const { initial } = state;
  return {
    ...state,
    initial:
      typeof initial === "object"
        ? { ...initial, actions: actions(initial.actions, at("initial.actions")) }
        : initial,
    entry: actions(state.entry, at("entry")),
    exit: actions(state.exit, at("exit")),
    on: each(state.on, "on", group),
    after: each(state.after, "after", group),
    always: group(state.always, at("always")),
    onDone: group(state.onDone, at("onDone")),
    invoke: state.invoke?.map((invoke, nth) => ({
      ...invoke,
      onDone: group(invoke.onDone, `${at("invoke")}[${nth}].onDone`),
      onError: group(invoke.onError, `${at("invoke")}[${nth}].onError`),
    })),
    states: each(state.states, "states", (child, where) => mapState(child, where, map)),
  };
}
