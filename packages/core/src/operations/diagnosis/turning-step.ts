import type { Chart } from "../../charts/chart.ts";
import { reachabilityOf } from "../../charts/reachability.ts";
import { phaseOf } from "../../planner/phase.ts";
import { graphOf } from "./awaited-events.ts";

/**
 * The step that decided how a machine would end: the first after which it could no longer succeed, such as a cancellation
 * that a refund then followed. If the steps show none, it is the last.
 *
 * @param steps - its last steps, oldest first
 */
export function findTurningStep<Step extends { readonly states: readonly string[] }>(
  chart: Chart,
  steps: readonly Step[],
): Step | undefined {
  const successes = graphOf(chart)
    .states.filter(({ kind, parent }) => kind === "final" && parent === "")
    .filter(
      ({ path, tags }) =>
        phaseOf({ status: "done", states: [path], tags, entered: [] }) === "completed",
    );
  const at = steps.findLastIndex(({ states }) => {
    const { reachable } = reachabilityOf(chart, states);
    return successes.some(({ path }) => reachable.includes(path));
  });
  return (at < 0 ? undefined : steps[at + 1]) ?? steps.at(-1);
}
