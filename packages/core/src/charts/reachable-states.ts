import type { ChartGraph } from "./graph.ts";
import { isWithin } from "./is-within.ts";

/** The paths of the states that are active in `from`, or may become active later. Every guard is assumed to pass. */
export function reachableStatesOf(
  { states, transitions }: ChartGraph,
  from: readonly string[],
): ReadonlySet<string> {
  const byPath = new Map(states.map((state) => [state.path, state]));
  const reached = new Set<string>();
  const entered = new Set<string>();
  const childrenOf = (path: string) => states.filter(({ parent }) => parent === path);
  const activate = (path: string | undefined): void => {
    if (path === undefined) return;
    reached.add(path);
    activate(byPath.get(path)?.parent);
  };
  const enter = (path: string): void => {
    if (entered.has(path)) return;
    entered.add(path);
    activate(path);
    const { kind, initial, history, parent = "" } = byPath.get(path) ?? {};
    if (initial !== undefined) enter(initial);
    if (kind === "parallel") for (const region of childrenOf(path)) enter(region.path);
    if (history !== undefined)
      for (const state of states) if (isWithin(state.path, parent)) enter(state.path);
  };

  for (const path of from) activate(path);
  // The loop also visits the states that it adds.
  for (const source of reached) {
    for (const { to, reenter } of transitions.filter((one) => one.from === source)) {
      for (const target of to) {
        enter(target);
        // Entering a region from outside also enters its sibling regions.
        for (const { path, parent = "" } of states) {
          const isEntered = isWithin(target, path) && (reenter || !isWithin(source, path));
          if (isEntered && path !== "" && byPath.get(parent)?.kind === "parallel") enter(parent);
        }
      }
    }
  }
  return reached;
}
