import type { ChartGraph, GraphState, GraphTransition } from "@sagascope/core/internal/charts";
import {
  entryActionWords,
  type FactName,
  guardWords,
  type StepFacts,
  stepFactsOf,
} from "@sagascope/core/internal/sagas";
import { eventWords } from "@/lib/event-words.ts";
import { formatDuration } from "@/lib/format-duration.ts";
import { PIVOT_LABEL, toleranceText } from "@/lib/step-options.ts";

export type GraphDifference = "added" | "removed" | "changed";

/** A difference as a row of the list. */
export interface DifferenceLine {
  readonly kind: GraphDifference;
  readonly part: "state" | "transition" | "timeout";
  /** The affected state. For a transition, its source. */
  readonly state: string;
  readonly what: string;
}

/** The differences to mark on one version's drawing. */
export interface SideDifferences {
  /** The differences of states, by state path. */
  readonly states: Readonly<Record<string, GraphDifference>>;
  /** The differences of transitions, by transition id. */
  readonly transitions: Readonly<Record<string, GraphDifference>>;
}

export interface GraphComparison {
  readonly before: SideDifferences;
  readonly after: SideDifferences;
  readonly lines: readonly DifferenceLine[];
}

interface Pair {
  readonly before: GraphTransition | undefined;
  readonly after: GraphTransition | undefined;
}

/**
 * Compares what the drawings of two chart versions show. States are matched by path, and transitions by source and
 * trigger. Renames cannot be detected, so they appear as a removal and an addition.
 */
export function compareGraphs(before: ChartGraph, after: ChartGraph): GraphComparison {
  const states = pairStates(before, after);
  const transitions = pairTransitions(before.transitions, after.transitions);
  const stateLines = states.flatMap(([path, one, other]) => stateLinesOf(path, one, other));
  const transitionLines = transitions.flatMap(transitionLineOf);
  const order = new Map(states.map(([path], at) => [path, at]));
  const lines = [...stateLines, ...transitionLines].sort(
    (one, other) => (order.get(one.state) ?? 0) - (order.get(other.state) ?? 0),
  );
  return {
    before: {
      states: sideStates(stateLines, "removed"),
      transitions: sideTransitions(transitions, "before"),
    },
    after: {
      states: sideStates(stateLines, "added"),
      transitions: sideTransitions(transitions, "after"),
    },
    lines,
  };
}

type StatePair = readonly [string, GraphState | undefined, GraphState | undefined];

function pairStates(before: ChartGraph, after: ChartGraph): readonly StatePair[] {
  const ones = new Map(before.states.map((state) => [state.path, state]));
  const others = new Map(after.states.map((state) => [state.path, state]));
  return [...new Set([...ones.keys(), ...others.keys()])].map((path) => [
    path,
    ones.get(path),
    others.get(path),
  ]);
}

function stateLinesOf(
  path: string,
  before: GraphState | undefined,
  after: GraphState | undefined,
): readonly DifferenceLine[] {
  const line = (kind: GraphDifference, what: string): DifferenceLine => ({
    kind,
    part: "state",
    state: path,
    what,
  });
  if (!before) return [line("added", kindWords(after))];
  if (!after) return [line("removed", kindWords(before))];
  const changes = stateChanges(before, after);
  return changes.length === 0 ? [] : [line("changed", changes.join("; "))];
}

function kindWords(state: GraphState | undefined): string {
  if (!state) return "";
  const services = state.invokes.map(({ src }) => src);
  return [
    state.kind,
    ...(services.length > 0 ? [`calls ${services.join(", ")}`] : []),
    ...optionsOf(state),
  ].join(", ");
}

const FACT_WORDS: Record<FactName, (facts: StepFacts) => string | 0 | undefined> = {
  isPivot: ({ isPivot }) => isPivot && PIVOT_LABEL,
  mayRemain: ({ mayRemain }) => mayRemain && "its effect may remain",
  child: ({ child }) => child && `runs the saga ${child}`,
  tolerate: ({ tolerate }) => tolerate && `tolerates errors in ${toleranceText(tolerate)}`,
  canPause: ({ canPause }) => canPause && "can pause",
  continueOn: ({ continueOn }) =>
    continueOn && `continues after ${continueOn === "refusal" ? "a refusal" : "any error"}`,
  rounds: ({ rounds }) => rounds && `up to ${rounds} rounds`,
  betweenRoundsOf: ({ betweenRoundsOf }) =>
    betweenRoundsOf && `between the rounds of ${betweenRoundsOf}`,
  isRetried: ({ isRetried }) => isRetried && "is retried",
  timeoutMs: ({ timeoutMs }) => timeoutMs && `timeout of ${formatDuration(timeoutMs)}`,
};

/** The options of a saga's step that its transitions do not show. */
function optionsOf(state: GraphState): readonly string[] {
  const facts = stepFactsOf(state);
  return Object.values(FACT_WORDS).flatMap((words) => words(facts) || []);
}

function stateChanges(before: GraphState, after: GraphState): readonly string[] {
  const change = (name: string, from: string, to: string) =>
    from === to ? [] : [`${name} ${from || "none"} → ${to || "none"}`];
  const list = (values: readonly string[]) => values.join(", ");
  return [
    ...change("kind", before.kind, after.kind),
    ...change("starts in", before.initial ?? "", after.initial ?? ""),
    ...change("history", before.history ?? "", after.history ?? ""),
    ...change("calls", servicesOf(before), servicesOf(after)),
    ...change("options", list(optionsOf(before)), list(optionsOf(after))),
    ...change("tags", list(before.tags), list(after.tags)),
    ...change(
      "on entry",
      list(before.entry.map(entryActionWords)),
      list(after.entry.map(entryActionWords)),
    ),
    ...change("on exit", list(before.exit), list(after.exit)),
  ];
}

/**
 * Lists a state's services for comparison. Includes the invoke id, because the chart receives the service's result
 * under that id.
 */
function servicesOf({ invokes }: GraphState): string {
  return invokes.map(({ id, src }) => (id === src ? src : `${src} as ${id}`)).join(", ");
}

/** Keys for matching a transition across versions, strictest first. */
const MATCH_KEYS: readonly ((transition: GraphTransition) => string | undefined)[] = [
  ({ from, event, guard, to }) => [from, event, guard, to.join(" ")].join("|"),
  ({ from, event, guard }) => [from, event, guard].join("|"),
  ({ from, event }) => [from, event].join("|"),
  // Matches a timeout that has the same target but a different delay.
  ({ from, kind, guard, to }) =>
    kind === "after" ? [from, guard, to.join(" ")].join("|") : undefined,
];

function pairTransitions(
  before: readonly GraphTransition[],
  after: readonly GraphTransition[],
): readonly Pair[] {
  const pairs: Pair[] = [];
  let ones = [...before];
  let others = [...after];
  for (const keyOf of MATCH_KEYS) {
    const rest: GraphTransition[] = [];
    for (const one of ones) {
      const key = keyOf(one);
      const at = key === undefined ? -1 : others.findIndex((other) => keyOf(other) === key);
      if (at < 0) rest.push(one);
      else pairs.push({ before: one, after: others[at] });
      others = others.filter((_other, index) => index !== at);
    }
    ones = rest;
  }
  return [
    ...pairs,
    ...ones.map((one) => ({ before: one, after: undefined })),
    ...others.map((other) => ({ before: undefined, after: other })),
  ];
}

function differenceOf({ before, after }: Pair): GraphDifference | undefined {
  if (!before) return "added";
  if (!after) return "removed";
  return transitionChanges(before, after).length > 0 ? "changed" : undefined;
}

function transitionLineOf(pair: Pair): readonly DifferenceLine[] {
  const kind = differenceOf(pair);
  const { before, after } = pair;
  const shown = after ?? before;
  if (kind === undefined || shown === undefined) return [];
  const part = shown.kind === "after" ? "timeout" : "transition";
  const what =
    before && after
      ? `${eventWords(before.event)}: ${transitionChanges(before, after).join("; ")}`
      : `${eventWords(shown.event)}${shown.guard ? ` if ${guardWords(shown.guard)}` : ""} → ${targetWords(shown)}`;
  return [{ kind, part, state: shown.from, what }];
}

function transitionChanges(before: GraphTransition, after: GraphTransition): readonly string[] {
  const change = (name: string, from: string, to: string) =>
    from === to ? [] : [`${name} ${from || "none"} → ${to || "none"}`];
  return [
    ...change("when", eventWords(before.event), eventWords(after.event)),
    ...change("to", targetWords(before), targetWords(after)),
    ...change("if", guardWords(before.guard ?? ""), guardWords(after.guard ?? "")),
    ...change("does", before.actions.join(", "), after.actions.join(", ")),
    ...change("publishes", publicationWords(before), publicationWords(after)),
    ...change("re-enters", String(before.reenter), String(after.reenter)),
  ];
}

function targetWords({ to }: GraphTransition): string {
  return to.join(" and ") || "stays";
}

function publicationWords({ publishes }: GraphTransition): string {
  if (!publishes) return "";
  return publishes.fields ? `${publishes.type} (${publishes.fields.join(", ")})` : publishes.type;
}

function sideStates(
  lines: readonly DifferenceLine[],
  own: "added" | "removed",
): SideDifferences["states"] {
  return Object.fromEntries(
    lines
      .filter(({ kind }) => kind === "changed" || kind === own)
      .map(({ state, kind }) => [state, kind]),
  );
}

function sideTransitions(
  pairs: readonly Pair[],
  side: "before" | "after",
): SideDifferences["transitions"] {
  return Object.fromEntries(
    pairs.flatMap((pair) => {
      const own = pair[side];
      const kind = differenceOf(pair);
      return own && kind ? [[own.id, kind] as const] : [];
    }),
  );
}
