import type { AlertSignal } from "./alert-rule.ts";

/** The pause from the end of one evaluation to the start of the next. */
export const EVALUATE_MS = 5_000;
/** The duration of the leader's lease. A leader that misses three evaluations is replaced. */
export const LEAD_LEASE_MS = 3 * EVALUATE_MS;

/**
 * A grace period before a compensation counts as stuck. A step's calls and timers are committed with the step, but an
 * event that advances the instance may still be in flight.
 */
export const SETTLE_MS = 5_000;
/** Due work counts as late after this long; shorter delays are normal polling latency. */
export const LATE_MS = 5_000;
/** A worker that has sent no heartbeat for this long is considered dead. */
export const WORKER_ALIVE_MS = 15_000;

/** How long a condition must hold before its signal reports it. */
const SIGNAL_DELAYS_MS = {
  incident: 0,
  "new-letter": 0,
  "stuck-compensation": SETTLE_MS,
  overdue: LATE_MS,
  "oldest-waiting": 0,
  "no-worker": WORKER_ALIVE_MS,
  "compensation-ratio": 0,
  "failed-sagas": 0, // the delay is measured from when a worker groups the failures
  "source-failing": 0, // the delay is measured from when a worker reports the failure
} as const satisfies Readonly<Record<AlertSignal, number>>;

/**
 * The worst-case time until an alert is raised and sent to its channels, excluding database latency. In the worst case
 * the leader dies just as the condition begins, and another process must wait for the lease to expire and then for its
 * own next poll.
 */
export function raisedWithinMs(signal: AlertSignal): number {
  return Math.max(SIGNAL_DELAYS_MS[signal], LEAD_LEASE_MS) + EVALUATE_MS;
}
