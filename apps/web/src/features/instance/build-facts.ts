import type { Remainder } from "@sagascope/core/internal";
import type { ChartGraph, Reachability } from "@sagascope/core/internal/charts";
import { pastTimers } from "./build-past-timers.ts";
import {
  type Call,
  findBlockingLetter,
  lastErrorOf,
  type Moment,
  stateOfCall,
} from "./instance.ts";
import { restartOf } from "./restart-of.ts";

type Undoing = "undone" | "byHand" | "kept" | "skipped" | "incomplete";

/** Every disposition with an effect to report has a remainder, so a new one cannot be drawn as undone by omission. */
const UNDOINGS: Record<Remainder, Undoing> = {
  compensated: "undone",
  undoneByHand: "byHand",
  kept: "kept",
  skipped: "skipped",
  irreversible: "incomplete",
  outstanding: "incomplete",
  unknown: "incomplete",
  unconfirmed: "incomplete",
  resolved: "incomplete",
  missing: "incomplete",
};

/** The data needed to draw an instance on its chart, as of the viewed step. */
export interface ChartFacts {
  readonly graph: ChartGraph;
  readonly activeStates: readonly string[];
  readonly reachability: Reachability;
  readonly status: "active" | "done" | "stopped";
  readonly history: Moment["steps"];
  readonly earlier: Moment["earlier"];
  readonly timers: readonly {
    readonly state: string;
    readonly label: string;
    readonly dueAt: Date;
    readonly running: boolean;
    /** The past time at which the countdown is frozen. Absent for a timer that is running now. */
    readonly asOf?: Date;
  }[];
  readonly effects: readonly {
    readonly state: string;
    readonly src: string;
    readonly attempt: number;
    readonly error?: string;
  }[];
  readonly letters: readonly string[];
  /** Whether a step may have taken effect without being compensated. */
  readonly hasUnknownOutcome?: boolean;
  readonly undoings?: ReadonlyMap<string, Undoing>;
  readonly now: Date;
}

/**
 * Builds the data for drawing an instance on its chart. Omits earlier runs of a restarted saga, and everything after
 * the viewed step. Dead letters are shown only in the live view, and not if they are among `noteIds`.
 */
export function buildFacts(moment: Moment, now: Date, noteIds: readonly string[] = []): ChartFacts {
  const { instance, graph, steps, step, isLive, states, reachability } = moment;
  const revision = step?.revision ?? instance.revision;
  const restart = restartOf(moment);
  const isShown = (each: { readonly revision: number }): boolean =>
    each.revision >= (restart?.revision ?? 0) && each.revision <= revision;
  const calls = instance.calls.filter(isShown);
  return {
    graph,
    activeStates: states,
    reachability,
    status: isLive ? statusOf(instance) : "active",
    history: steps.filter(isShown),
    earlier: restart ? undefined : moment.earlier,
    timers: isLive
      ? instance.timers.map((timer) => ({ ...timer, running: true }))
      : pastTimerFacts(moment),
    effects: calls.flatMap((call) => effectFact(graph, call)),
    letters: isLive ? deadLetterStates(moment, noteIds) : [],
    hasUnknownOutcome: instance.phaseDetail === "outcomeUnknown",
    undoings: isLive ? undoingsOf(instance) : undefined,
    now,
  };
}

/** What the ledger says about the step of each compensation state. A step that has no effect to report is left out. */
function undoingsOf({ stepRemainders, phase }: Moment["instance"]): ChartFacts["undoings"] {
  if (stepRemainders === undefined || phase === "running" || phase === "completed")
    return undefined;
  return new Map(
    stepRemainders.flatMap(({ compensationState, remainders, isInEffect }): [string, Undoing][] => {
      if (compensationState === undefined || remainders.length === 0) return [];
      const all = remainders.map((remainder) => UNDOINGS[remainder]);
      if (!isInEffect) return [[compensationState, all.includes("byHand") ? "byHand" : "undone"]];
      const only = all.length === 1 ? all[0] : undefined;
      return [[compensationState, only === "skipped" || only === "kept" ? only : "incomplete"]];
    }),
  );
}

function statusOf({ status, phaseDetail }: Moment["instance"]): ChartFacts["status"] {
  if (phaseDetail === "terminated") return "stopped";
  return status === "active" ? "active" : "done";
}

/** The timers that were running at the viewed step and whose due time is known. */
function pastTimerFacts(moment: Moment): ChartFacts["timers"] {
  const asOf = moment.step?.at;
  return pastTimers(moment).flatMap(({ state, label, dueAt }) =>
    dueAt && asOf ? [{ state, label, dueAt, running: true, asOf }] : [],
  );
}

function effectFact(graph: ChartGraph, call: Call): ChartFacts["effects"] {
  const state = stateOfCall(graph, call);
  if (state === undefined) return [];
  return [{ state, src: call.src, attempt: call.attempts, error: lastErrorOf(call) }];
}

/** The states to mark with a dead letter: those of dead-lettered calls or, if there are none, the active states. */
function deadLetterStates(
  { instance, graph, states }: Moment,
  noteIds: readonly string[],
): string[] {
  if (findBlockingLetter(instance, noteIds) === undefined) return [];
  const dead = instance.calls
    .filter(({ status }) => status === "dead")
    .flatMap((call) => stateOfCall(graph, call) ?? []);
  return dead.length > 0 ? dead : [...states];
}
