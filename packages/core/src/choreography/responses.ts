import type { ChartGraph, GraphState, GraphTransition } from "../charts/graph.ts";
import { isWithin } from "../charts/is-within.ts";
import { matchesEvent } from "../charts/matches-event.ts";
import { mayPublish, type PublicationSpec } from "../charts/publications.ts";

/** How a machine may respond to an event, according to its chart. */
export interface Response {
  /**
   * The event types that the machine may publish before any other event arrives: immediately, or after its own service
   * calls and timers.
   */
  readonly publishes: readonly string[];
  /** Whether the machine can later reach a state in which it handles the same event again. */
  readonly repeats: boolean;
}

/** A chart's graph, with everything that the chart publishes. */
export interface PublishingGraph extends ChartGraph {
  readonly publications: readonly PublicationSpec[];
}

/** Derive a machine's response from its chart. Guards are assumed to pass, so every possible path counts. */
export function responseTo(graph: PublishingGraph, event: string): Response {
  const first = graph.transitions.filter((transition) => handlesEvent(transition, event));
  const before = withFollowers(graph, first, ({ kind }) => kind !== "event");
  const ever = withFollowers(graph, first, () => true);
  return {
    publishes: [...new Set(before.flatMap((transition) => typesOf(graph, transition)))],
    repeats: enteredBy(graph, ever).some((state) => first.some(({ from }) => from === state.path)),
  };
}

/** The given transitions, and all transitions reachable from their targets. */
function withFollowers(
  graph: ChartGraph,
  first: readonly GraphTransition[],
  isFollowed: (transition: GraphTransition) => boolean,
): readonly GraphTransition[] {
  const found = new Set(first);
  for (const transition of found) {
    const entered = new Set(enteredBy(graph, [transition]).map(({ path }) => path));
    for (const next of graph.transitions) {
      if (isFollowed(next) && entered.has(next.from)) found.add(next);
    }
  }
  return [...found];
}

/** The states that transitions enter: their targets, with ancestors and initial descendants. */
function enteredBy(
  graph: ChartGraph,
  transitions: readonly GraphTransition[],
): readonly GraphState[] {
  const paths = transitions.flatMap(({ from, to }) => (to.length === 0 ? [from] : to));
  return graph.states.filter(({ path }) =>
    paths.some((entered) =>
      endsInstance(graph, entered)
        ? path === entered
        : isWithin(entered, path) || isDefaultWithin(graph, path, entered),
    ),
  );
}

/**
 * Whether `path` is a top-level final state. There an instance handles no more events, not even through the root's
 * transitions.
 */
function endsInstance(graph: ChartGraph, path: string): boolean {
  return graph.states.some(
    (state) => state.path === path && state.kind === "final" && state.parent === "",
  );
}

function isDefaultWithin(graph: ChartGraph, path: string, ancestor: string): boolean {
  if (path === ancestor) return true;
  const state = graph.states.find((candidate) => candidate.path === path);
  if (state?.parent === undefined) return false;
  const parent = graph.states.find((candidate) => candidate.path === state.parent);
  const byDefault = parent?.kind === "parallel" || parent?.initial === path;
  return byDefault && isDefaultWithin(graph, state.parent, ancestor);
}

function typesOf(graph: PublishingGraph, transition: GraphTransition): readonly string[] {
  const entered = transition.to.length === 0 ? [] : enteredBy(graph, [transition]);
  const taken = { ...transition, entered: entered.map(({ path }) => path) };
  return graph.publications.filter((one) => mayPublish(graph, one, taken)).map(({ type }) => type);
}

function handlesEvent({ kind, event: pattern }: GraphTransition, event: string): boolean {
  return kind === "event" && matchesEvent(event, pattern);
}
