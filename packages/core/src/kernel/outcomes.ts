/** The classes into which reports divide instances. Each instance is in exactly one, which follows from its status. */
export const OUTCOMES = [
  "completed",
  "refused",
  "cancelled",
  "needs_person",
  "in_progress",
] as const;

/** See {@link OUTCOMES}. */
export type Outcome = (typeof OUTCOMES)[number];

/** The outcome of each `ShownStatus`. */
export const OUTCOME_OF_STATUS = {
  active: "in_progress",
  retrying: "in_progress",
  compensating: "in_progress",
  held: "needs_person",
  stuck: "needs_person",
  paused: "needs_person",
  outcome_unknown: "needs_person",
  needs_decision: "needs_person",
  failed: "needs_person",
  overdue: "needs_person",
  in_doubt: "needs_person",
  effect_remains: "needs_person",
  completed: "completed",
  compensated: "refused",
  cancelled: "cancelled",
  terminated: "cancelled",
} as const satisfies Record<string, Outcome>;

export const OUTCOME_TEXTS: Readonly<
  Record<Outcome, { readonly label: string; readonly meaning: string }>
> = {
  completed: { label: "Completed", meaning: "It reached a final state without compensation." },
  refused: {
    label: "Refused",
    meaning: "A step was refused, failed or timed out, and no effect remains.",
  },
  cancelled: { label: "Cancelled", meaning: "It was cancelled, undone or terminated." },
  needs_person: {
    label: "Needs a person",
    meaning:
      "It cannot go on, is overdue, or has ended with an effect that remains or is in doubt.",
  },
  in_progress: { label: "In progress", meaning: "It is running, retrying or compensating." },
};
