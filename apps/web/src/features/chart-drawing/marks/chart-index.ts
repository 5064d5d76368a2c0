import type { ChartGraph, GraphState, GraphTransition } from "@sagascope/core/internal/charts";
import { groupBy } from "@sagascope/core/internal/group-by";

/** A chart graph with indexes for frequent lookups. */
export interface ChartIndex {
  readonly graph: ChartGraph;
  readonly state: (path: string) => GraphState | undefined;
  readonly childrenOf: (path: string) => readonly GraphState[];
  /** The state's own transitions, excluding those of its ancestors. */
  readonly from: (path: string) => readonly GraphTransition[];
  /** The state and its ancestors, innermost first, including the root. */
  readonly withAncestors: (path: string) => readonly string[];
}

export function indexChart(graph: ChartGraph): ChartIndex {
  const states = new Map(graph.states.map((state) => [state.path, state]));
  const children = groupBy(graph.states, (state) => state.parent);
  const from = groupBy(graph.transitions, (transition) => transition.from);
  return {
    graph,
    state: (path) => states.get(path),
    childrenOf: (path) => children.get(path) ?? [],
    from: (path) => from.get(path) ?? [],
    withAncestors: (path) => {
      const paths: string[] = [];
      for (let at: string | undefined = path; at !== undefined; at = states.get(at)?.parent) {
        paths.push(at);
      }
      return paths;
    },
  };
}

/**
 * The states that become active when `path` is entered by default: the state itself and, recursively, its initial child
 * or all of its regions.
 */
export function entryOf(index: ChartIndex, path: string): readonly string[] {
  return [...new Set(enter(index, path, new Set()))];
}

/**
 * @param within - the states already being entered. Prevents infinite recursion, since a history state resolves to its
 *   parent.
 */
function enter(index: ChartIndex, path: string, within: ReadonlySet<string>): readonly string[] {
  const state = index.state(path);
  if (!state || within.has(path)) return [];
  const inside = new Set([...within, path]);
  const entryOfAll = (paths: readonly string[]) =>
    paths.flatMap((one) => enter(index, one, inside));
  if (state.kind === "history") return [path, ...entryOfAll([state.parent ?? ""])];
  if (state.kind === "parallel") {
    return [path, ...entryOfAll(index.childrenOf(path).map((child) => child.path))];
  }
  return [path, ...(state.initial === undefined ? [] : entryOfAll([state.initial]))];
}

/** Whether the state or one of its ancestors is named or tagged `compensating`. */
export function isCompensation(index: ChartIndex, path: string): boolean {
  return index.withAncestors(path).some((at) => {
    const state = index.state(at);
    return (
      at !== "" && (state?.name === "compensating" || state?.tags.includes("compensating") === true)
    );
  });
}
