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

/** A step or call that has failed, and that its instance has not given up on. */
export interface Retry {
  /** The saga's step. For any other machine, the service. */
  readonly step: string;
  readonly isCompensation: boolean;
  /** For a `forEach`, how many items are retrying. The other fields describe one of them. */
  readonly items?: number;
  /** The last error with its causes, masked. */
  readonly error: string;
  /** The number of the running or next attempt; if `isExhausted`, of the last one. */
  readonly attempt: number;
  /** When the backoff ends. Absent while the attempt is running. */
  readonly nextAt?: Date;
  /** Whether no attempt is left, so that the step fails at `nextAt`. */
  readonly isExhausted: boolean;
}

/** The statuses that people see and filter by. In JSON, a retrying instance stays `active` or `compensating`. */
export const SHOWN_STATUSES = [...DISPLAY_STATUSES, "retrying"] as const;

/** See {@link SHOWN_STATUSES}. */
export type ShownStatus = (typeof SHOWN_STATUSES)[number];

/** {@link STATUS_TEXTS} for every shown status. */
export const SHOWN_STATUS_TEXTS = {
  ...STATUS_TEXTS,
  retrying: { label: "Retrying", meaning: "A call has failed, and its retries have not ended." },
} as const;

/** The status to show for an instance. A more urgent status takes precedence over `retrying`. */
export function shownStatusOf({
  displayStatus,
  retries = [],
}: {
  readonly displayStatus: DisplayStatus;
  readonly retries?: readonly Retry[] | undefined;
}): ShownStatus {
  const isProgressing = displayStatus === "active" || displayStatus === "compensating";
  return isProgressing && retries.length > 0 ? "retrying" : displayStatus;
}

/** What is retried: `charge`, or `the compensation of charge`. */
export function retriedName({
  step,
  isCompensation,
}: Pick<Retry, "step" | "isCompensation">): string {
  return isCompensation ? `the compensation of ${step}` : step;
}

/**
 * What happens next, as a clause: `attempt 3 is due in 5 min`.
 *
 * @param when - formats a time together with its preposition
 */
export function attemptText(
  { attempt, nextAt, isExhausted }: Retry,
  when = (time: Date): string => `at ${time.toISOString()}`,
): string {
  if (nextAt === undefined) return `attempt ${attempt} is running`;
  return isExhausted
    ? `attempt ${attempt} was the last, so the step fails ${when(nextAt)}`
    : `attempt ${attempt} is due ${when(nextAt)}`;
}
