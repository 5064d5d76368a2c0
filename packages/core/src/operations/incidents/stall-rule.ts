// When the orders that wait at a step are worth a warning, and when a page. docs/how-to/alerts.md states this rule for users.

import { DAY_MS, HOUR_MS, MINUTE_MS } from "../../kernel/time-units.ts";
import { isStuck, type ReceiverState, whereIsMessage } from "../../receivers/receiver-state.ts";

/** The number of a step's newest due orders that are judged. */
const WINDOW = 40;
const EXCESS_MIN = 5;
const DEVIATIONS = 4;
const PAGE_AFTER_MS = 10 * MINUTE_MS;
const ATTENDED_STUCK_SHARE_MAX = 1 / 4;
/** Longer than one late run of a nightly batch, or one holiday. */
const UNATTENDED_AFTER_MS = 30 * HOUR_MS;
/** A deploy, or a burst of orders, is over by then. */
export const LASTING_MS = 5 * MINUTE_MS;

/** An order that has had enough time to go on from a step. */
export interface DueOrder {
  readonly atMs: number;
  readonly storedAtMs: number;
  readonly isWaiting: boolean;
}

/** What the rule needs of a step. `share` and `sinceMs` are undefined until enough orders have gone on from it. */
export interface JudgedStep {
  readonly share?: number | undefined;
  readonly sinceMs?: number | undefined;
  /** `newest` has the newest first. */
  readonly due: { readonly newest: readonly DueOrder[] };
}

/** Whether more of the newest due orders still wait than chance explains. A warning ends below half of that excess. */
export function hasTooManyWaiting({ share, due }: JudgedStep, wasWarning: boolean): boolean {
  if (!share) return false;
  const usual = WINDOW * (1 - share);
  const excess = EXCESS_MIN + DEVIATIONS * Math.sqrt(usual * share);
  const waiting = due.newest.filter(({ isWaiting }) => isWaiting).length;
  return waiting >= usual + (wasWarning ? excess / 2 : excess);
}

/** When a stuck receiver's stoppage began. */
export function stuckSinceOf(receiver: ReceiverState): number | undefined {
  const { reading } = receiver;
  return reading && isStuck(receiver) ? reading.atMs - reading.stuckMs : undefined;
}

/** Whether a receiver is stuck, and the step may depend on it. Orders that go on while it has no consumer do not. */
export function mayHoldUp(receiver: ReceiverState, step: JudgedStep): boolean {
  if (!isStuck(receiver)) return false;
  return !hasNoConsumer(receiver) || !hasPassed(receiver, step);
}

/**
 * Whether the broker shows that a step has stalled, however few its orders: the newest due order's message waits in a stuck
 * queue, and no order has got through since that queue stopped.
 */
export function isConfirmedBy(receiver: ReceiverState, step: JudgedStep): boolean {
  const [newest] = step.due.newest;
  if (!newest?.isWaiting || whereIsMessage(receiver, newest.storedAtMs) !== "waiting") return false;
  if (hasPassed(receiver, step)) return false;
  const stuckMs = receiver.reading?.stuckMs ?? 0;
  // Between the runs of a batch, only its usual wait can show that an order is late.
  if (step.share === undefined && receiver.watchedMs >= DAY_MS && !isAttended(receiver))
    return stuckMs >= UNATTENDED_AFTER_MS;
  return hasNoConsumer(receiver) || stuckMs >= LASTING_MS;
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

export function hasNoConsumer({ reading }: ReceiverState): boolean {
  return reading?.noConsumerMs !== undefined;
}

/** Whether a receiver is known to have a consumer that keeps up most of the time. */
export function isAttended({ watchedMs, stuckShare }: ReceiverState): boolean {
  return watchedMs >= DAY_MS && stuckShare < ATTENDED_STUCK_SHARE_MAX;
}

function hasPassed(receiver: ReceiverState, { due }: JudgedStep): boolean {
  const sinceMs = stuckSinceOf(receiver) ?? Infinity;
  return due.newest.some(({ atMs, isWaiting }) => !isWaiting && atMs > sinceMs);
}
