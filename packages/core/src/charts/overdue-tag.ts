import type { ChartGraph } from "./graph.ts";

/** An instance is Overdue while it is in a state with this tag. It has a prefix, because charts already use `overdue` for their own purposes. */
export const OVERDUE_TAG = "sagascope.overdue";

/** The paths of the states that have {@link OVERDUE_TAG}, and of all states inside those. */
export function overdueStatesOf({ states }: ChartGraph): readonly string[] {
  const tagged = states.filter(({ tags }) => tags.includes(OVERDUE_TAG)).map(({ path }) => path);
  return states
    .map(({ path }) => path)
    .filter((path) => tagged.some((one) => one === "" || `${path}.`.startsWith(`${one}.`)));
}
