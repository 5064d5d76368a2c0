// When the orders that wait at a step are worth a warning, and when a page. docs/how-to/alerts.md states this rule for users.

import { DAY_MS, HOUR_MS, MINUTE_MS } from "../../kernel/time-units.ts";
import { hasWorked, type ReceiverState } from "../../receivers/receiver-state.ts";
import { drainedAtOf, type WaitingStep } from "../diagnosis/culprit.ts";
import type { TimeRange } from "../diagnosis/usual-step.ts";

/** The number of a step's newest due orders that are judged. */
export const WINDOW = 40;
const EXCESS_MIN = 5;
const DEVIATIONS = 4;
const PAGE_AFTER_MS = 10 * MINUTE_MS;
const ATTENDED_STUCK_SHARE_MAX = 1 / 4;
/**
 * A receiver that has been stuck for less than this in total counts as attended, even if that is a large share of the watched
 * time.
 */
const ATTENDED_STUCK_MS = 30 * MINUTE_MS;
/** Longer than one late run of a nightly batch, or one holiday. */
const UNATTENDED_AFTER_MS = 30 * HOUR_MS;
/** A deploy, or a burst of orders, is over by then. */
export const LASTING_MS = 5 * MINUTE_MS;

/** What the rule needs of a step. `share` and `sinceMs` are undefined until enough orders have gone on from it. */
export interface JudgedStep extends WaitingStep {
  readonly share?: number | undefined;
  readonly sinceMs?: number | undefined;
  /** The newest quiet orders, oldest first. `gap` counts all arrivals at the step since the previous quiet order, up to `WINDOW`. */
  readonly quietGaps: readonly { readonly atMs: number; readonly gap: number }[];
}

/**
 * How many of `WINDOW` orders must be waiting to raise a warning, given the `share` that usually advances. An open warning needs
 * only half of the excess over the usual number, so that it does not flap.
 */
function limitOf(share: number, wasWarning: boolean): number {
  const usual = WINDOW * (1 - share);
  const excess = EXCESS_MIN + DEVIATIONS * Math.sqrt(usual * share);
  return Math.ceil(usual + (wasWarning ? excess / 2 : excess));
}

/** Whether more of the newest due orders still wait than chance explains. */
export function hasTooManyWaiting({ share, due }: JudgedStep, wasWarning: boolean): boolean {
  const waiting = due.newest.filter(({ isWaiting }) => isWaiting).length;
  return share ? waiting >= limitOf(share, wasWarning) : false;
}

/** The arrival times of the newest run of overlapping windows that have too many quiet orders, even if later orders have advanced. */
export function findQuietRun({ share = 0, quietGaps }: JudgedStep): TimeRange | undefined {
  const limit = limitOf(share, false);
  const windows = quietGaps.flatMap((first, at) => {
    const others = quietGaps.slice(at + 1, at + limit);
    const size = others.reduce((sum, { gap }) => sum + gap, 1);
    const last = others[limit - 2];
    return last && size <= WINDOW ? { fromMs: first.atMs, toMs: last.atMs } : [];
  });
  const first = windows.findLast(({ fromMs }, at) => fromMs > (windows[at - 1]?.toMs ?? -Infinity));
  const last = windows.at(-1);
  return first && last && [first.fromMs - 1, last.toMs + 1];
}

/** Whether a receiver that the step's orders depend on has been stuck for long enough to call it a stall, however few they are. */
export function isStalledBy(receiver: ReceiverState, { share, due }: JudgedStep): boolean {
  const [newest] = due.newest;
  if (!newest?.isWaiting || newest.storedAtMs <= drainedAtOf(receiver)) return false;
  const stuckMs = receiver.reading?.stuckMs ?? 0;
  // Between the runs of a batch, only its usual wait can show that an order is late.
  if (share === undefined && receiver.watchedMs >= DAY_MS && !isAttended(receiver))
    return stuckMs >= UNATTENDED_AFTER_MS;
  return isStopped(receiver) || stuckMs >= LASTING_MS;
}

/** Whether a step's warning, which began at `warnedAtMs`, pages because of a receiver that may hold it up. */
export function isPage(
  receiver: ReceiverState,
  { sinceMs }: JudgedStep,
  warnedAtMs: number,
  nowMs: number,
): boolean {
  const stuckMs = receiver.reading?.stuckMs ?? 0;
  if (isAttended(receiver)) return stuckMs >= PAGE_AFTER_MS;
  // A batch's queue is stuck between its runs, so the broker's word alone proves little.
  const hasWeek = sinceMs !== undefined && nowMs - sinceMs >= 7 * DAY_MS;
  return hasWeek && Math.min(stuckMs, nowMs - warnedAtMs) >= UNATTENDED_AFTER_MS;
}

/** Whether a receiver has no consumer, or has made no progress since it had none. */
export function isStopped({ reading }: ReceiverState): boolean {
  return (reading?.noConsumerMs ?? reading?.stoppedMs) !== undefined;
}

/**
 * Whether a receiver usually has a consumer that keeps up. That takes a day of readings, unless the receiver was seen working
 * and has lost its consumer.
 */
export function isAttended(receiver: ReceiverState): boolean {
  const { watchedMs, stuckShare } = receiver;
  if (watchedMs < DAY_MS && !(isStopped(receiver) && hasWorked(receiver))) return false;
  return stuckShare < ATTENDED_STUCK_SHARE_MAX || stuckShare * watchedMs < ATTENDED_STUCK_MS;
}
