// `@sagascope/core/internal/status`: the statuses that the console, the CLI and the metrics report. Browser-safe, not published.

/**
 * The possible statuses of an instance, most urgent first. Each instance has exactly one, by {@link STATUS_RULES}. The
 * stored `status` and `phase` columns are only two of the inputs: never show them instead of the display status.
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

/**
 * An instance has the first status whose condition it meets, or else `otherwise`. Each store evaluates the conditions:
 * PostgreSQL in `displayStatusSql`. `tests/engine/client/get-status` compares the stores.
 */
export const STATUS_RULES = {
  whileActive: {
    order: ["held", "failed", "stuck", "overdue", "compensating"],
    otherwise: "active",
  },
  afterEnd: {
    order: ["completed", "failed", "terminated", "outcome_unknown", "cancelled"],
    otherwise: "compensated",
  },
} as const satisfies Record<string, StatusRule>;

/** See {@link STATUS_RULES}. */
export interface StatusRule<Tested extends DisplayStatus = DisplayStatus> {
  readonly order: readonly Tested[];
  readonly otherwise: DisplayStatus;
}

/** The label of each status and its meaning. `docs/reference/statuses.md` repeats both, and a test compares them. */
export const STATUS_TEXTS = {
  held: { label: "Held", meaning: "Its worker has no code for its version." },
  stuck: {
    label: "Stuck",
    meaning:
      "It has no open call or timer, and its work was dead-lettered or no event can move it.",
  },
  outcome_unknown: {
    label: "Outcome unknown",
    meaning:
      "It ended, but a call of it or of a child that may have taken effect was not compensated.",
  },
  failed: {
    label: "Failed",
    meaning: "It entered a dead-letter state, for example because a compensation failed.",
  },
  overdue: {
    label: "Overdue",
    meaning:
      "A timer or call is more than 5 seconds late, it has exceeded its time budget, or its chart marks its state as overdue.",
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

/**
 * What an ended saga's status does not say about its family. `in-doubt`: it completed, but has an open unknown outcome or a
 * child that has not finished compensating. `in-effect`: it has compensated, but an effect was not undone.
 */
export type Remains = "in-doubt" | "in-effect";

/** Why an active instance cannot finish without an operator: it is paused, or waits for a child that is paused or stuck. */
export type Stop = "paused" | "stuck";

/** A status that is shown in place of an instance's {@link DisplayStatus}, which programs rely on. */
export type ShownAs = Stop | "needs_decision";

/** The statuses that people filter by. */
export const FILTER_STATUSES = [
  ...DISPLAY_STATUSES,
  "retrying",
  "pending",
  "in_doubt",
  "effect_remains",
  "paused",
  "needs_decision",
] as const;

/** See {@link FILTER_STATUSES}. */
export type FilterStatus = (typeof FILTER_STATUSES)[number];

/** The statuses that people see. JSON keeps the {@link DisplayStatus}, and adds `retries`, `remains` or `shownAs`. */
export type ShownStatus = FilterStatus;

/** {@link STATUS_TEXTS} for every shown status. */
export const SHOWN_STATUS_TEXTS = {
  ...STATUS_TEXTS,
  stuck: {
    label: STATUS_TEXTS.stuck.label,
    meaning: "It, or a child saga that it waits for, cannot move without an operator.",
  },
  paused: {
    label: "Paused",
    meaning: "A step of it or of a child saga has failed, and waits for an operator.",
  },
  needs_decision: {
    label: "Needs decision",
    meaning: "It ended without the result of a call that took effect. Undo that call, or keep it.",
  },
  retrying: { label: "Retrying", meaning: "A call has failed, and its retries have not ended." },
  pending: {
    label: "Pending",
    meaning: "A provider has accepted a call, and has not finished it.",
  },
  in_doubt: {
    label: "In doubt",
    meaning: "It completed, but a call without a result may have taken effect.",
  },
  effect_remains: {
    label: "Effect remains",
    meaning:
      "It did not succeed, and a step that took effect has no compensation, or an operator kept it or skipped its compensation.",
  },
} as const;

/** What decides the status that is shown. */
export interface StatusFacts {
  readonly displayStatus: DisplayStatus;
  readonly retries?: readonly Retry[] | undefined;
  readonly remains?: Remains | undefined;
  readonly shownAs?: ShownAs | undefined;
}

/** The status to show for an instance. A more urgent status takes precedence over its `retries` and `remains`. */
export function shownStatusOf({
  displayStatus,
  retries = [],
  remains,
  shownAs,
}: Omit<StatusFacts, "retries"> & {
  readonly retries?: readonly unknown[] | undefined;
}): Exclude<ShownStatus, "pending"> {
  if (shownAs !== undefined) return shownAs;
  if (displayStatus === "active" || displayStatus === "compensating")
    return retries.length > 0 ? "retrying" : displayStatus;
  if (remains === undefined || !["compensated", "cancelled", "completed"].includes(displayStatus))
    return displayStatus;
  return remains === "in-doubt" ? "in_doubt" : "effect_remains";
}

/** The statuses that decide between a `shownAs` and another instance's status, most urgent first. */
const PRECEDENCE = ["held", "stuck", "paused", "outcome_unknown", "needs_decision"] as const;

/** The most urgent status among instances, or undefined if there are none. Open dead letters are not a status. */
export function mostUrgentStatus(instances: readonly StatusFacts[]): StatusFacts | undefined {
  const displayStatus = DISPLAY_STATUSES.find((each) =>
    instances.some((one) => one.displayStatus === each),
  );
  if (displayStatus === undefined) return undefined;
  const retries = instances.find((one) => one.retries?.length)?.retries;
  const remains = (["in-doubt", "in-effect"] as const).find((each) =>
    instances.some((one) => one.remains === each),
  );
  const shownAs = PRECEDENCE.flatMap((each) =>
    instances.filter((one) => shownStatusOf(one) === each),
  )[0]?.shownAs;
  return {
    displayStatus,
    ...(retries && { retries }),
    ...(remains && { remains }),
    ...(shownAs && { shownAs }),
  };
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
