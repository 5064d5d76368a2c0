import type { Chart } from "@sagascope/core/charts";
import { chartGraph, reachabilityOf } from "@sagascope/core/internal/charts";
import type { Report } from "@/components/command/report-format.ts";
import { buildFacts, type ChartFacts } from "./build-facts.ts";
import type { Moment } from "./instance.ts";

/** The data that a chart needs to preview an action. */
export interface ActionPreview {
  /** The instance's current state or, for a migration, its state on the target chart version. */
  readonly facts: ChartFacts;
  /**
   * The transitions that would be taken and the resulting states. Undefined for a migration, where `facts` already
   * shows the result.
   */
  readonly plan:
    | { readonly transitions: Report["transitions"]; readonly states: readonly string[] }
    | undefined;
}

/**
 * Build the chart preview of a report: the planned path on the instance's own chart or, for a migration, the resulting
 * states on the `targetChart` version. Returns undefined if the action was refused, failed or has no resulting state.
 */
export function buildPreview(
  moment: Moment,
  report: Report,
  targetChart: Chart | undefined,
): ActionPreview | undefined {
  const { after, transitions, outcome } = report;
  if (outcome === "refused" || outcome === "failed" || after === undefined) return undefined;
  const facts = buildFacts(moment, moment.instance.readAt);
  if (targetChart === undefined) return { facts, plan: { transitions, states: after.states } };
  return {
    plan: undefined,
    facts: {
      ...facts,
      graph: chartGraph(targetChart),
      activeStates: after.states,
      reachability: reachabilityOf(targetChart, after.states),
      history: [],
      earlier: undefined,
      timers: [],
      effects: [],
      letters: [],
    },
  };
}
