import type { StateName } from "../../../ui/state-table.ts";
import type { ChartDifferences } from "./difference.ts";

/** A state's status line: fixed text, or a labelled timestamp. */
export type Fact =
  | { readonly kind: "text"; readonly text: string; readonly tone?: "red" | "amber" }
  | { readonly kind: "last" | "since" | "undone"; readonly at: Date };

/** A state's timer. `label` is its name in the chart, such as `after.5000`. */
export interface TimerMark {
  readonly label: string;
  readonly dueAt: Date;
  readonly running: boolean;
  /** The past time at which the countdown is frozen when an earlier step is shown. Undefined for a live timer. */
  readonly asOf?: Date;
}

export interface StateMark {
  readonly mark: StateName;
  /** How often the state was entered. Omitted if it never was. */
  readonly visits?: number;
  readonly lastAt?: Date;
  readonly fact?: Fact;
  readonly timer?: TimerMark;
  /** A badge at the top right, for a state that has or would produce a dead letter. */
  readonly badge?: "dead";
  readonly heat?: Heat;
}

/** How many instances of a machine are in a state. */
export interface Heat {
  /** The number of active instances in this state divided by the highest such number of any state, from 0 to 1. */
  readonly share: number;
  /** The formatted numbers of instances and of dead letters. Each is omitted when zero. */
  readonly instances?: string;
  readonly letters?: string;
  /** The counts as text, for the state's accessible name. */
  readonly words: string;
}

/** A `failed` transition completed and led to a failure. A `broken` one never completed, because the step threw. */
export type TransitionMark =
  | "visited"
  | "failed"
  | "compensating"
  | "possible"
  | "broken"
  | "untaken"
  | "rest";

/**
 * How to style each state and transition to show an instance on its chart. Omitted states and transitions get the
 * default `rest` style.
 */
export interface ChartMarks {
  /** The marks of states, by state path. */
  readonly states: Readonly<Record<string, StateMark>>;
  /** The marks of transitions, by the transition id from core's `chartGraph`. */
  readonly transitions: Readonly<Record<string, TransitionMark>>;
  /** The paths of the active atomic states, which are drawn with a token. */
  readonly tokens: readonly string[];
  /** The step from which visits are counted. Undefined if the history is complete. */
  readonly countedFrom?: number;
  /** The differences from the other chart in a side-by-side comparison. */
  readonly differences?: ChartDifferences;
}

/**
 * Whether the marks describe an instance. Without an instance, no arrows are drawn as untaken and no state legend is
 * shown.
 */
export function hasInstance(marks: ChartMarks): boolean {
  return Object.keys(marks.states).length > 0;
}

/** The marks of a chart without an instance. */
export const NO_MARKS: ChartMarks = { states: {}, transitions: {}, tokens: [] };
