import type { GraphTransition } from "@sagascope/core/internal/charts";
import { indexChart } from "./chart-index.ts";
import type { ChartMarks, StateMark, TransitionMark } from "./chart-marks.ts";
import type { InstanceFacts } from "./instance-facts.ts";
import { type InstanceView, stateMark, viewInstance } from "./state-mark.ts";
import { isFailure } from "./step-paths.ts";

/**
 * Computes how each state and transition is marked for one instance. Pure. To show an earlier moment, omit later steps
 * from the history.
 */
export function marksOf(facts: InstanceFacts): ChartMarks {
  const view = viewInstance(indexChart(facts.graph), facts);
  const states: Record<string, StateMark> = {};
  for (const { path } of facts.graph.states) states[path] = stateMark(view, path);
  const transitions: Record<string, TransitionMark> = {};
  for (const transition of facts.graph.transitions) {
    transitions[transition.id] = transitionMark(view, transition);
  }
  return { states, transitions, tokens: facts.activeStates, ...countedFrom(facts) };
}

/** Returns `countedFrom` if the history is incomplete, because older steps have expired or are too many to count. */
function countedFrom({ earlier, history }: InstanceFacts): Pick<ChartMarks, "countedFrom"> {
  const first = earlier?.from ?? history[0]?.revision ?? 1;
  return first > 1 ? { countedFrom: first } : {};
}

function transitionMark(view: InstanceView, transition: GraphTransition): TransitionMark {
  const { index, steps } = view;
  const { id } = transition;
  if (steps.broken.has(id)) return "broken";
  const taken = steps.taken.has(id);
  const isLastExit = steps.lastExit.get(transition.from)?.transition.id === id;
  if (taken && isLastExit && isFailure(index, transition)) return "failed";
  if (view.possible.has(id)) return "possible";
  if (!taken) return "untaken";
  return view.isCompensation(transition.from) ? "compensating" : "visited";
}
