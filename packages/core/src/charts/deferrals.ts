import { type ChartProblems, joinPath } from "./chart-problems.ts";
import { matchesEvent } from "./matches-event.ts";
import type { IndexedState, StateIndex } from "./state-index.ts";

/** The event keys in `meta.defer`, by the path of the state that declares them. */
export type Deferrals = ReadonlyMap<string, readonly string[]>;

export function deferralsOf({ all }: StateIndex): Deferrals {
  return new Map(
    all.flatMap(({ path, state }) => {
      const keys = state.meta?.defer;
      return Array.isArray(keys) && keys.length > 0 ? [[path, keys as string[]] as const] : [];
    }),
  );
}

/** Whether an active state or one of its ancestors defers an event. */
export function isDeferred(
  deferrals: Deferrals,
  states: readonly string[],
  event: string,
): boolean {
  return [...deferrals].some(
    ([path, keys]) =>
      keys.some((key) => matchesEvent(event, key)) &&
      (path === "" || states.some((state) => `${state}.`.startsWith(`${path}.`))),
  );
}

/**
 * Check that a `meta.defer` list contains only event names. A `meta.defer` that is not a list is treated as the user's
 * own metadata.
 */
export function checkDeferral({ state, place }: IndexedState, problems: ChartProblems): void {
  const keys = state.meta?.defer;
  if (!Array.isArray(keys) || keys.every((key) => typeof key === "string" && key !== "")) return;
  problems.add(joinPath(joinPath(place, "meta"), "defer"), "must be a list of event names");
}
