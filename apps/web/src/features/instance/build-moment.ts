import { type Reachability, reachabilityOf } from "@sagascope/core/internal/charts";
import { isStepState } from "@sagascope/core/internal/sagas";
import type { Steps } from "@/trpc/story/use-steps.ts";
import { awaitsCancellation, type DrawnChart, type Instance, type Moment } from "./instance.ts";

/**
 * Build the view of an instance: its current state or, with `revision`, its state right after that step. A revision
 * that is not among the steps is ignored, so an outdated link shows the current state. `drawn` is the chart identified
 * by `chartIdAt`.
 */
export function buildMoment(
  instance: Instance,
  drawn: DrawnChart,
  history: Pick<Steps, "steps" | "earlier">,
  revision: number | undefined,
): Moment {
  const { steps, earlier } = history;
  const newest = steps.at(-1);
  const chosen = steps.find((step) => step.revision === revision);
  const isLive = chosen === undefined || chosen.revision === newest?.revision;
  const step = isLive ? newest : chosen;
  const states = isLive ? instance.states : (step?.states ?? instance.states);
  const reachability = reachabilityOf(drawn.chart, states);
  return {
    instance,
    drawn,
    chart: drawn.chart,
    graph: drawn.graph,
    steps,
    earlier,
    step,
    isLive,
    states,
    reachability:
      isLive && awaitsCancellation(instance) ? withoutLaterSteps(reachability) : reachability,
  };
}

/**
 * Removes a saga's remaining steps from the reachability. A cancelled saga starts no further steps, although its stored
 * chart has a success transition to the next step.
 */
function withoutLaterSteps(reachability: Reachability): Reachability {
  return {
    ...reachability,
    possibleNext: reachability.possibleNext.filter(({ kind }) => kind !== "done"),
    mayStillFail: reachability.mayStillFail.filter(
      ({ isActive, state }) => isActive || !isStepState(state),
    ),
  };
}
