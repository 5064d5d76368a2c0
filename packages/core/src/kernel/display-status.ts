// `@sagascope/core/internal/status`: the statuses that the console, the CLI and the metrics report. Browser-safe, not published.
import { awaitedServiceText, type DetailedWait, waitOutlookText } from "./service-wait.ts";

export { OUTCOME_OF_STATUS, OUTCOME_TEXTS, OUTCOMES, type Outcome } from "./outcomes.ts";
export {
  awaitedServiceText,
  type DetailedWait,
  serviceLabel,
  serviceOfTarget,
} from "./service-wait.ts";

/**
 * The label and meaning of each status, most urgent first. An instance has exactly one, its `shownStatus`, and the stored
 * `status` and `phase` are only two of the inputs. `docs/reference/statuses.md` repeats this table, and a test compares them.
 */
const SHOWN = {
  held: { label: "Held", meaning: "Its worker has no code for its version." },
  stuck: {
    label: "Stuck",
    meaning:
      "An operator must act on it, on a child saga that it waits for, or on an event of its subject that failed to start a machine.",
  },
  paused: {
    label: "Paused",
    meaning: "A step of it or of a child saga has failed, and waits for an operator.",
  },
  outcome_unknown: {
    label: "Outcome unknown",
    meaning:
      "It ended, but a call of it or of a child that may have taken effect was not compensated.",
  },
  needs_decision: {
    label: "Needs decision",
    meaning:
      "It ended without the result of a call that took effect, or missed a payment. Undo that, or keep it.",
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
  retrying: {
    label: "Retrying",
    meaning:
      "A call has failed and its retries have not ended, or it waits for an unavailable or paused service.",
  },
  compensating: { label: "Compensating", meaning: "It is undoing its completed steps." },
  active: { label: "Active", meaning: "It is running, or waiting for an event or timer." },
  terminated: { label: "Terminated", meaning: "An operator stopped it without compensation." },
  in_doubt: {
    label: "In doubt",
    meaning:
      "It completed, but a call without a result may have taken effect, or it missed a payment.",
  },
  effect_remains: {
    label: "Effect remains",
    meaning:
      "It did not succeed, and a step that took effect has no compensation, or an operator kept it or skipped its compensation.",
  },
  compensated: { label: "Compensated", meaning: "It did not succeed, and no effect remains." },
  cancelled: { label: "Cancelled", meaning: "It was cancelled, and no effect remains." },
  completed: { label: "Completed", meaning: "It reached a final state without compensation." },
} as const;

/** The status of an instance on every interface. */
export type ShownStatus = keyof typeof SHOWN;

/** Most urgent first. */
export const SHOWN_STATUSES = Object.keys(SHOWN) as readonly ShownStatus[];

/** A status, or `pending`, which selects instances by their calls whatever their status is. */
export type FilterStatus = ShownStatus | "pending";

/** See {@link FilterStatus}. */
export const FILTER_STATUSES: readonly FilterStatus[] = [...SHOWN_STATUSES, "pending"];

/** The label and meaning of every status filter. */
export const SHOWN_STATUS_TEXTS: Readonly<
  Record<FilterStatus, { readonly label: string; readonly meaning: string }>
> = {
  ...SHOWN,
  pending: {
    label: "Pending",
    meaning: "A provider has accepted a call, and has not finished it.",
  },
};

/**
 * An active instance's status is its {@link Stop}, if any. Else it is the first in `order` whose condition holds, or `otherwise`.
 * Each store evaluates the conditions in one place, and `tests/engine/client/get-status` compares the stores.
 */
export const STATUS_RULES = {
  whileActive: {
    order: ["held", "failed", "stuck", "overdue", "retrying", "compensating"],
    otherwise: "active",
  },
  afterEnd: {
    order: [
      "in_doubt",
      "completed",
      "failed",
      "terminated",
      "needs_decision",
      "outcome_unknown",
      "effect_remains",
      "cancelled",
    ],
    otherwise: "compensated",
  },
} as const satisfies Record<string, StatusRule>;

/**
 * A failed start is an event that was dead-lettered for one of these reasons, and whose machine has no instance for it. With
 * other reasons, the event is only early or stray.
 */
export const FAILED_START_REASONS: readonly string[] = [
  "max_attempts",
  "corrupt",
  "unknown_event",
  "causation_depth",
];

/** The dead-letter reasons that mean a payment was not used. Any event of a wait with a compensation counts as a payment. */
export const UNUSED_PAYMENT_REASONS: readonly string[] = [
  "unused_event",
  "no_instance",
  "corrupt",
  "max_attempts",
];

/** How many of a subject's newest events are checked for a failed start. It bounds the cost for an instance that never ends. */
export const FAILED_START_EVENTS_MAX = 50;

/** How long before an instance's start events are checked for a failed start. It lets PostgreSQL skip older partitions. */
export const FAILED_START_AGE_MAX_MS: number = 7 * 86_400_000;

/** See {@link STATUS_RULES}. */
export interface StatusRule<Tested extends ShownStatus = ShownStatus> {
  readonly order: readonly Tested[];
  readonly otherwise: ShownStatus;
}

/** A step or call that has failed and is still retried, or that waits for its service. */
export interface Retry {
  /** The saga's step. For any other machine, the service. */
  readonly step: string;
  readonly isCompensation: boolean;
  /** For a `forEach`, how many items are retrying. The other fields describe one of them. */
  readonly items?: number;
  /** The last error with its causes, masked. `not sent yet` for a waiting call that has none. */
  readonly error: string;
  /** The number of the running or next attempt; if `isExhausted`, of the last one. */
  readonly attempt: number;
  /** When the backoff ends. Absent while the attempt is running, or waits for its service. */
  readonly nextAt?: Date;
  /** Whether no attempt is left, so that the step fails at `nextAt`. */
  readonly isExhausted: boolean;
  /** Set while the call waits for its service, which uses no attempts. */
  readonly waitingFor?: DetailedWait;
}

/** Why an active instance cannot finish without an operator: it is paused, or waits for a child that is paused or stuck. */
export type Stop = "paused" | "stuck";

/** Whether a status is a {@link Stop}. */
export function isStop(status: ShownStatus | undefined): status is Stop {
  return status === "paused" || status === "stuck";
}

/** Whether an instance with this status has ended without success, and has no compensation left to run or to decide. */
export function isSettledWithoutSuccess(status: ShownStatus): boolean {
  return status === "compensated" || status === "cancelled" || status === "effect_remains";
}

/** The status of an instance or a subject, with the calls that it is retrying. */
export interface StatusFacts {
  readonly shownStatus: ShownStatus;
  readonly retries?: readonly Retry[] | undefined;
  /** The final state of a completed instance, if its chart does not say whether that is a success. */
  readonly endedIn?: string | undefined;
}

/** The most urgent status among instances, or undefined if there are none. */
export function mostUrgentStatus(instances: readonly StatusFacts[]): StatusFacts | undefined {
  const shownStatus = SHOWN_STATUSES.find((each) =>
    instances.some((one) => one.shownStatus === each),
  );
  const retries = instances.find((one) => one.retries?.length)?.retries;
  const endedIn = shownStatus === "completed" && instances.find((one) => one.endedIn)?.endedIn;
  return shownStatus && { shownStatus, ...(retries && { retries }), ...(endedIn && { endedIn }) };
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
  { attempt, nextAt, isExhausted, waitingFor }: Retry,
  when = (time: Date): string => `at ${time.toISOString()}`,
): string {
  if (waitingFor)
    return `attempt ${attempt} waits for ${awaitedServiceText(waitingFor)}; ${waitOutlookText(waitingFor, when)}`;
  if (nextAt === undefined) return `attempt ${attempt} is running`;
  return isExhausted
    ? `attempt ${attempt} was the last, so the step fails ${when(nextAt)}`
    : `attempt ${attempt} is due ${when(nextAt)}`;
}
