// `@sagascope/core/internal/status`: the statuses that the console, the CLI and the metrics report. Browser-safe, not published.

/**
 * The possible statuses of an instance, most urgent first. Each instance has exactly one, which `displayStatusSql`
 * computes. The stored `status` and `phase` columns are only two of the inputs to that computation: never show them
 * instead of the display status.
 */
export const DISPLAY_STATUSES = [
  "held",
  "stuck",
  "outcome_unknown",
  "failed",
  "overdue",
  "compensating",
  "active",
  "terminated",
  "compensated",
  "cancelled",
  "completed",
] as const;

/** See {@link DISPLAY_STATUSES}. */
export type DisplayStatus = (typeof DISPLAY_STATUSES)[number];

/** The label of each status and its meaning. `docs/reference/statuses.md` repeats both, and a test compares them. */
export const STATUS_TEXTS = {
  held: { label: "Held", meaning: "Its worker has no code for its version." },
  stuck: {
    label: "Stuck",
    meaning:
      "It has no pending call or timer, and its work was dead-lettered or no event can move it.",
  },
  outcome_unknown: {
    label: "Outcome unknown",
    meaning: "It ended, but a call that may have taken effect was not compensated.",
  },
  failed: {
    label: "Failed",
    meaning: "It entered a dead-letter state, for example because a compensation failed.",
  },
  overdue: {
    label: "Overdue",
    meaning: "A timer or call is more than 5 seconds late, or it has exceeded its time budget.",
  },
  compensating: { label: "Compensating", meaning: "It is undoing its completed steps." },
  active: {
    label: "Active",
    meaning: "It is running, retrying, or waiting for an event or timer.",
  },
  terminated: { label: "Terminated", meaning: "An operator stopped it without compensation." },
  compensated: {
    label: "Compensated",
    meaning: "It did not succeed, and its compensations have run or were skipped.",
  },
  cancelled: {
    label: "Cancelled",
    meaning: "It was cancelled, and its compensations have run or were skipped.",
  },
  completed: { label: "Completed", meaning: "It reached a final state without compensation." },
} as const satisfies Record<DisplayStatus, { readonly label: string; readonly meaning: string }>;

/**
 * The status of a subject or a conversation: the most urgent among its instances, or undefined if it has none. Open
 * dead letters are counted separately and are not a status.
 */
export function mostUrgentStatus(
  instances: readonly { readonly displayStatus: DisplayStatus }[],
): DisplayStatus | undefined {
  return DISPLAY_STATUSES.find((status) => instances.some((one) => one.displayStatus === status));
}
