/** What an incident has done, worst first. */
export const HARMS = [
  "unknown-outcome",
  "effect-remains",
  "failed-compensation",
  "paused-in-doubt",
  "no-worker",
  "stalled",
  "held",
  "unreadable",
  "lost-messages",
  "stopped",
  "failing-step",
  "lookups",
  "dead-letter",
  "overdue",
  "unavailable",
  "lasting-retries",
  "compensated",
  "retrying",
  "survived-failures",
  "delayed",
  "unused-event",
] as const;

export type Harm = (typeof HARMS)[number];

/** Lowest first. */
export const SEVERITIES = ["warning", "error", "critical"] as const;

export type Severity = (typeof SEVERITIES)[number];

export function isAbove(one: Severity, other: Severity): boolean {
  return SEVERITIES.indexOf(one) > SEVERITIES.indexOf(other);
}

/** What a notification says about an incident. Names and `cause` are users' text, which a channel must escape. */
export interface IncidentFacts {
  /** The id of its row in the console. */
  readonly id: string;
  readonly harm: Harm;
  /** `critical` if an effect is in doubt or was not undone, and `error` if work has stopped. */
  readonly severity: Severity;
  /** The saga or other machine, or the relay, feed, source or project. */
  readonly saga: string;
  /** The sagas that run it as a child. */
  readonly parents: readonly string[];
  /** The step, service or event type. Empty if there are several. */
  readonly step: string;
  readonly isCompensation: boolean;
  /** The masked errors, worst first. Empty if there is none, or the channel omits errors. */
  readonly cause: string;
  /** The number of sagas or messages that have come to this `harm`. */
  readonly count: number;
  /** All that it affects: `2 unknown outcomes, 40 retrying`. */
  readonly impact: string;
  /** What to do, in a sentence or two. */
  readonly action: string;
  /** The console's path that opens the row: `/?incident=…`. */
  readonly path: string;
  /** The number of further rows of the console that this alert stands for. */
  readonly otherCount: number;
  /** Where those are, such as `order › ship`, unless at the same step. */
  readonly otherPlaces?: readonly string[];
}
