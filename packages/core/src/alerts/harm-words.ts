import { plural } from "../kernel/plural.ts";
import { HARMS, type Harm, type IncidentFacts } from "./incident-facts.ts";

/** How many sagas or messages have come to each harm. */
export type HarmCounts = Readonly<Partial<Record<Harm, number>>>;

interface HarmWords extends Pick<IncidentFacts, "severity"> {
  /** What the operator should do. If absent, the text comes from `adviseOn` or from the engine problem. */
  readonly action?: string;
  counted(count: number, schedule?: string): string;
  /** Set if it comes and goes with a provider or a broker, without anyone's action. */
  readonly mayFlap?: true;
}

export const HARM_WORDS: Readonly<Record<Harm, HarmWords>> = {
  "unknown-outcome": {
    severity: "critical",
    counted: (count) => plural(count, "unknown outcome"),
  },
  "effect-remains": {
    severity: "critical",
    counted: (count) => `${plural(count, "call")} found in effect`,
  },
  "failed-compensation": {
    severity: "critical",
    counted: (count) => plural(count, "failed compensation"),
  },
  "paused-in-doubt": {
    severity: "critical",
    counted: (count) => `${count} paused (may have taken effect)`,
  },
  "no-worker": {
    severity: "error",
    counted: (count) => `${plural(count, "project")} without a worker`,
    action: "Start a worker.",
  },
  stalled: {
    severity: "error",
    counted: (count) => `${count} stalled`,
    action: "Check the workers' logs, and the destination of a relay or feed.",
    mayFlap: true,
  },
  held: {
    severity: "error",
    counted: (count) => `${count} held`,
    action: "Deploy the code of their version, or migrate them.",
  },
  unreadable: {
    severity: "error",
    counted: (count) => `${count} unreadable`,
    action: "Check the broker, its queue and the credentials.",
    mayFlap: true,
  },
  "lost-messages": {
    severity: "error",
    counted: (count) => plural(count, "lost message"),
    action:
      "Find their positions in the worker's log, have them sent again, and raise the broker's limits.",
  },
  stopped: {
    severity: "error",
    counted: (count) => `${count} paused`,
  },
  "failing-step": {
    severity: "error",
    counted: (count, schedule) =>
      `${schedule ? `schedule ${schedule} is failing` : "nearly every saga fails"}, ${count} unsuccessful`,
    action: "Check the provider and the last deploy, then restart the sagas that are still wanted.",
    mayFlap: true,
  },
  lookups: {
    severity: "error",
    counted: (count) => plural(count, "pending call"),
    action: "Check the step's lookup and its credentials. The calls continue once it finds them.",
  },
  "dead-letter": {
    severity: "error",
    counted: (count) => plural(count, "dead letter"),
  },
  overdue: {
    severity: "error",
    counted: (count) => `${count} overdue`,
    action: "Open one to see which event it waits for, and check the service that sends it.",
  },
  unavailable: {
    severity: "error",
    counted: (count) => `${count} waiting`,
    action: "Check the provider. The calls continue by themselves once it responds.",
    mayFlap: true,
  },
  "lasting-retries": {
    severity: "error",
    counted: (count) => `${count} retrying, with no success in 5 minutes`,
    action: "Fix the cause before the attempts run out.",
    mayFlap: true,
  },
  compensated: {
    severity: "warning",
    // Some of them may have left an effect.
    counted: (count) => plural(count, "unsuccessful saga"),
    action: "Fix the cause, then restart the sagas that are still wanted.",
  },
  retrying: {
    severity: "warning",
    counted: (count) => `${count} retrying`,
    action: "Fix the cause before the attempts run out.",
  },
  "survived-failures": {
    severity: "warning",
    counted: (count) => plural(count, "failing step"),
    action: "Check the provider and the last deploy.",
  },
  delayed: {
    severity: "warning",
    counted: (count) => `${count} delayed`,
    action: "Check that it catches up.",
  },
  "unused-event": {
    severity: "warning",
    counted: (count) => plural(count, "unused event"),
  },
};

/** Worst first. */
export function harmsOf(counts: HarmCounts): Harm[] {
  return HARMS.filter((harm) => counts[harm]);
}

/**
 * `2 unknown outcomes, 40 retrying`
 *
 * @param schedule - the one whose runs fail, if that is why the step counts as failing
 */
export function impactOf(counts: HarmCounts, schedule?: string): string {
  return harmsOf(counts)
    .map((harm) => HARM_WORDS[harm].counted(counts[harm] ?? 0, schedule))
    .join(", ");
}
