import { and } from "xstate";
import { cloneJson } from "../kernel/json.ts";
import type { Chart, ChartGuard, ChartTransition } from "./chart.ts";
import { graphTransition, transitionEventType } from "./graph.ts";
import type { MachineLogic } from "./logic.ts";
import { createMarker, type MarkedState, takenTransition } from "./markers.ts";
import { PUBLISH_TAG, publishedResultsOf } from "./publish-declaration.ts";
import { findTarget, type IndexedState, type StateIndex } from "./state-index.ts";
import { type TransitionGroup, transitionGroupsOf } from "./state-transitions.ts";

/**
 * A macrostep with more iterations than this is treated as an infinite loop of `always` transitions or raised events.
 */
const ITERATIONS_MAX = 1_000;
/** The prefix of XState's internal events. */
const ENGINE_EVENT = "xstate.";
const ACTOR_DONE = "xstate.done.actor.";

/** Convert a chart to an XState machine config, with a marker action on each state and transition. */
export function xstateConfig(
  chart: Chart,
  index: StateIndex,
  logic: MachineLogic = {},
): Record<string, unknown> {
  return {
    ...stateConfig(chart, index, index.root),
    id: chart.id,
    version: chart.version,
    context: ({ input }: { input: unknown }) => initialContext(chart, logic, input),
    options: { maxIterations: ITERATIONS_MAX },
  };
}

/**
 * Build a new instance's context as a fresh copy. The input is stored in `context.input` if the context has that field.
 */
export function initialContext(
  chart: Chart,
  logic: MachineLogic,
  input: unknown,
): Record<string, unknown> {
  const { context: given = chart.context } = logic;
  const context = cloneJson(typeof given === "function" ? given() : given);
  if (input === undefined || !Object.hasOwn(context, "input")) return context;
  return { ...context, input };
}

function stateConfig(
  chart: Chart,
  index: StateIndex,
  indexed: IndexedState,
): Record<string, unknown> {
  const { state, id } = indexed;
  const marked: MarkedState = {
    path: indexed.path,
    id,
    publishes: state.tags?.includes(PUBLISH_TAG)
      ? transitionEventType(chart.id, indexed.path)
      : undefined,
    results: publishedResultsOf(state),
  };
  const children = indexed.children.map((child) => [
    child.keys.at(-1),
    stateConfig(chart, index, child),
  ]);
  return {
    id,
    type: state.type,
    initial: state.initial,
    history: state.history,
    target: targetsOf(chart, index, indexed, state.target ?? defaultRegions(indexed)),
    tags: state.tags,
    output: state.output,
    ...(indexed.kind === "history" ? {} : markedActions(state, marked)),
    ...transitionsConfig(chart, index, indexed),
    states: Object.fromEntries(children),
  };
}

/**
 * Default a parallel state's history to all of its regions. XState would default it to the parallel state itself, so
 * that a transition to the history from inside would exit that state without re-entering it.
 */
function defaultRegions({ kind, parent }: IndexedState): string[] | undefined {
  if (kind !== "history" || parent?.kind !== "parallel") return undefined;
  const regions = parent.children.filter((child) => child.kind !== "history");
  return regions.flatMap((region) => region.keys.at(-1) ?? []);
}

function markedActions(state: IndexedState["state"], marked: MarkedState) {
  return {
    entry: [createMarker({ kind: "entered", state: marked }), ...(state.entry ?? [])],
    exit: [createMarker({ kind: "exited", state: marked }), ...(state.exit ?? [])],
  };
}

function transitionsConfig(chart: Chart, index: StateIndex, source: IndexedState) {
  const groups = transitionGroupsOf(source).map((group) => ({
    group,
    config: group.transitions.map((transition, at) =>
      transitionConfig(chart, index, source, group, transition, at),
    ),
  }));
  const configOf = (kind: TransitionGroup["kind"], event: string) =>
    groups.find(({ group }) => group.kind === kind && group.event === event)?.config;
  const { state } = source;
  return {
    on: mapKeys(state.on, (event) => configOf("event", event)),
    always: configOf("always", ""),
    onDone: configOf("stateDone", `done.state.${source.id}`),
    after: mapKeys(state.after, (delay) => configOf("after", `after.${delay}`)),
    invoke: (state.invoke ?? []).map(({ id, src, input }) => ({
      id,
      src,
      input,
      onDone: configOf("done", `done.invoke.${id}`),
      onError: configOf("error", `error.platform.${id}`),
    })),
  };
}

function mapKeys<T>(record: object | undefined, value: (key: string) => T): Record<string, T> {
  return Object.fromEntries(Object.keys(record ?? {}).map((key) => [key, value(key)]));
}

function transitionConfig(
  chart: Chart,
  index: StateIndex,
  source: IndexedState,
  group: TransitionGroup,
  transition: ChartTransition,
  at: number,
) {
  const graph = graphTransition(chart, index, source, group, transition, at);
  const marker = createMarker({
    kind: "taken",
    transition: takenTransition(graph),
    publishes: graph.publishes,
  });
  return {
    target: targetsOf(chart, index, source, transition.target),
    guard: group.event === "*" ? externalEventGuard(index, transition.guard) : transition.guard,
    reenter: transition.reenter,
    actions: [marker, ...(transition.actions ?? [])],
  };
}

/**
 * Restrict `*` to external events. XState also matches `*` against internal events, so a service's late result or
 * failure would trigger the transition. The result of a `spawnChild` is still let through, because a spawned actor has
 * no `onDone`.
 */
function externalEventGuard(index: StateIndex, guard: ChartGuard | undefined) {
  const invoked = new Set(
    index.all.flatMap(({ state }) => state.invoke ?? []).map(({ id }) => ACTOR_DONE + id),
  );
  const isExternal = ({ event: { type } }: { event: { type: string } }) =>
    !type.startsWith(ENGINE_EVENT) || (type.startsWith(ACTOR_DONE) && !invoked.has(type));
  if (guard === undefined) return isExternal;
  return and([isExternal, guard as never]);
}

/** Rewrite targets as escaped absolute paths, so that XState resolves them exactly as `findTarget` did. */
function targetsOf(
  chart: Chart,
  index: StateIndex,
  source: IndexedState,
  targets: readonly string[] | undefined,
): string[] | undefined {
  return targets?.flatMap((target) => {
    const found = findTarget(index, source, target);
    if (found === undefined) return [];
    return `#${[chart.id, ...found.keys].map(escapeSegment).join(".")}`;
  });
}

function escapeSegment(segment: string): string {
  return segment.replaceAll("\\", "\\\\").replaceAll(".", "\\.");
}
