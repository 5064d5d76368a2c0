import type { Chart } from "@sagascope/core/charts";
import {
  type ChartGraph,
  chartGraph,
  type Reachability,
  reachabilityOf,
} from "@sagascope/core/internal/charts";
import { RESTART_EVENT } from "@/lib/event-words.ts";
import type { RouterOutputs } from "@/trpc/react.tsx";

type Letter = RouterOutputs["deadLetters"]["get"];
type History = RouterOutputs["instances"]["history"];
type Step = History["steps"][number];

/** The chart at the time of dead-lettering, as input for the chart-drawing feature. */
export interface LetterChart {
  readonly graph: ChartGraph;
  readonly activeStates: readonly string[];
  readonly reachability: Reachability;
  readonly status: "active" | "done";
  readonly history: readonly {
    readonly revision: number;
    readonly at: Date;
    readonly entered: readonly string[];
    readonly transitions: readonly {
      readonly event: string;
      readonly from: string;
      readonly to: readonly string[];
    }[];
    readonly failed?: boolean;
  }[];
  /** A summary of the steps before `history`. */
  readonly earlier: History["earlier"];
  readonly hasUnknownOutcome?: boolean;
  /** The state whose service call failed, and its error. */
  readonly failedState: { readonly path: string; readonly text: string } | undefined;
}

/**
 * Builds the data for drawing the chart as it was when the dead letter was captured. Pure.
 *
 * @param steps - the instance's steps, oldest first; steps after the failure are ignored
 */
export function letterChartOf(
  letter: Letter,
  chart: Chart,
  steps: readonly Step[],
  earlier?: History["earlier"],
): LetterChart {
  const graph = chartGraph(chart);
  const known = letter.states.filter((path) => graph.states.some((state) => state.path === path));

  const before = steps.filter(({ revision }) => revision <= (letter.revision ?? 0));
  const restartedAt = before.findLastIndex(({ event }) => event === RESTART_EVENT);
  const past = before.slice(Math.max(restartedAt, 0));
  // The dead letter of an item or a late result records no states. Only an instance that never started is at its start.
  const recorded = letter.sagaStep ? [letter.sagaStep.state] : past.at(-1)?.states;
  const activeStates = known.length > 0 ? known : (recorded ?? initialStates(graph));
  const broken = brokenTransitions(letter, graph, activeStates);
  return {
    graph,
    activeStates,
    reachability: reachabilityOf(chart, activeStates),
    status: letter.source === "state" ? "done" : "active",
    earlier: restartedAt < 0 ? earlier : undefined,
    history: [
      ...past,
      ...(broken.length === 0
        ? []
        : [
            {
              revision: (letter.revision ?? 0) + 1,
              at: letter.lastSeenAt,
              entered: [],
              transitions: broken,
              failed: true,
            },
          ]),
    ],
    hasUnknownOutcome: letter.reason === "unknown_outcome",
    failedState: failedState(letter, graph),
  };
}

/** The chart's initial states, for an envelope that failed to start its instance. */
function initialStates(graph: ChartGraph): string[] {
  const enter = (path: string): string[] => {
    const state = graph.states.find((each) => each.path === path);
    const children = graph.states.filter(({ parent }) => parent === path);
    if (state?.kind === "parallel") return children.flatMap((child) => enter(child.path));
    return state?.initial === undefined ? [path] : enter(state.initial);
  };
  return enter("").filter((path) => path !== "");
}

/** The transitions that the envelope should have triggered: those of the innermost state that handles its event. */
function brokenTransitions(letter: Letter, graph: ChartGraph, activeStates: readonly string[]) {
  if (letter.event === undefined || letter.reason !== "max_attempts") return [];
  const own = graph.transitions.filter(({ event }) => event === letter.event);
  return activeStates.flatMap((path) => {
    const chain = [path, ...ancestors(path)];
    const from = chain.find((at) => own.some((transition) => transition.from === at));
    return own.filter((transition) => transition.from === from);
  });
}

function ancestors(path: string): string[] {
  const parts = path.split(".");
  return [...parts.keys()]
    .slice(1)
    .reverse()
    .map((length) => parts.slice(0, length).join("."))
    .concat("");
}

function failedState(letter: Letter, graph: ChartGraph): LetterChart["failedState"] {
  const { call, errors, attempts, sagaStep } = letter;
  if (sagaStep && letter.reason === "unknown_outcome")
    return {
      path: sagaStep.state,
      text: errors.at(-1)?.name === "LateSuccess" ? "took effect" : "outcome unknown",
    };
  if (call === undefined || letter.reason === "unstorable_result") return undefined;
  const state = graph.states.find(
    ({ path, invokes }) =>
      (path === sagaStep?.state || invokes.some(({ id }) => id === call.ref)) &&
      (letter.states.length === 0 ||
        letter.states.some((at) => at === path || at.startsWith(`${path}.`))),
  );
  if (!state) return undefined;
  const message = errors.at(-1)?.message ?? "failed";
  return { path: state.path, text: attempts > 1 ? `${message}, ${attempts}×` : message };
}
