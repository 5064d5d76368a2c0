import { type Reachability, reachabilityOf } from "@sagascope/core/internal/charts";
import type { Steps } from "@/trpc/story/use-steps.ts";
import { awaitsCancellation, type DrawnChart, type Instance, type Moment } from "./instance.ts";

/**
 * Put together what is looked at: the instance as it is, or, with `revision`, as it was right after that step. A revision
 * that is not among the steps is passed over, so that an old link shows the present. `drawn` is the chart of `chartIdAt`.
 */
export function buildMoment(
  instance: Instance,
  drawn: DrawnChart,
  story: Pick<Steps, "steps" | "earlier">,
  revision: number | undefined,
): Moment {
  const { steps, earlier } = story;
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

/** A cancelled saga starts no further step, although its stored chart says that a success leads to one. */
function withoutLaterSteps(reachability: Reachability): Reachability {
  return {
    ...reachability,
    possibleNext: reachability.possibleNext.filter(({ kind }) => kind !== "done"),
    mayStillFail: reachability.mayStillFail.filter(
      ({ isActive, state }) => isActive || !state.startsWith("steps."),
    ),
  };
}
