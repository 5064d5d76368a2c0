// When an order has waited too long at a step. docs/reference/diagnosis.md summarises this rule for users.

import { groupBy } from "../../kernel/group-by.ts";
import { DAY_MS, MINUTE_MS } from "../../kernel/time-units.ts";

export const WEEK_MS = 7 * DAY_MS;
const SLOT_MS = 30 * MINUTE_MS;
const [DAY_SLOTS, WEEK_SLOTS] = [48, 336];

/** Similar orders are those that reached a step within this time. */
export const HISTORY_MS = 4 * WEEK_MS;
export const PEERS_MAX = 2_000;
/** If fewer similar orders went on, there is no verdict. */
export const PEERS_MIN = 20;
/** An order is due after this many usual waits. */
export const WAIT_FACTOR = 3;
export const WAIT_MIN_MS = MINUTE_MS;
/** Opening hours are known only to the half hour. */
const WAIT_MIN_NEAR_CLOSED_MS = 45 * MINUTE_MS;
/** A further event is expected if more than this share of the due orders usually have one. */
const EXPECTED_SHARE = 0.95;

/** When an order reached a step, and how long it stayed. That is infinite if it is still there. */
export interface Stay {
  readonly atMs: number;
  readonly tookMs: number;
}

/** How orders usually leave a step. */
export interface UsualStep {
  /** For each half hour of the week and for its end, the number of open ones before it. */
  readonly openSlots: readonly number[];
  /** The usual wait in open time, for each weekday of arrival. */
  readonly usualMs: readonly number[];
  /** When the first order that went on arrived. */
  readonly sinceMs: number;
  /** The share of due orders that go on, outside outages. */
  readonly share: number;
}

type Timing = Omit<UsualStep, "share">;
/** From `fromMs`, which is excluded, to `toMs`. */
export type TimeRange = readonly [fromMs: number, toMs: number];

const slotOf = (ms: number): number => Math.floor(ms / SLOT_MS);
const dayOf = (ms: number): number => Math.floor(ms / DAY_MS);

export function hasGoneOn({ tookMs }: Stay): boolean {
  return tookMs < Infinity;
}

/**
 * @param peers - an even sample of the step's last four weeks, oldest first
 * @returns undefined if too few went on
 */
export function summarizeStep(peers: readonly Stay[], nowMs: number): UsualStep | undefined {
  const gone = peers.filter(hasGoneOn);
  if (gone[0] === undefined || gone.length < PEERS_MIN) return undefined;
  const openSlots = openSlotsOf(gone);
  const timing = { openSlots, usualMs: usualWaitsOf(gone, openSlots), sinceMs: gone[0].atMs };
  return { ...timing, share: usualShareOf(peers.filter(({ atMs }) => isDue(timing, atMs, nowMs))) };
}

/** A half hour is closed if an order waited through it and none ever went on in it. Without evidence, other days decide. */
function openSlotsOf(gone: readonly Stay[]): readonly number[] {
  const [WAITED, WORKED] = [1, 2];
  const [week, day] = [new Uint8Array(WEEK_SLOTS), new Uint8Array(DAY_SLOTS)];
  const mark = (slot: number, fact: number): void => {
    week[slot % WEEK_SLOTS] = (week[slot % WEEK_SLOTS] ?? 0) | fact;
    day[slot % DAY_SLOTS] = (day[slot % DAY_SLOTS] ?? 0) | fact;
  };
  let slot = 0;
  for (const { atMs, tookMs } of gone) {
    const left = slotOf(atMs + tookMs);
    for (slot = Math.max(slot, slotOf(atMs) + 1); slot < left; slot++) mark(slot, WAITED);
    mark(left, WORKED);
  }
  const totals = [0];
  for (const [at, facts] of week.entries())
    totals.push((totals[at] ?? 0) + Number((facts || day[at % DAY_SLOTS]) !== WAITED));
  return totals;
}

/** The time between two moments in which the step was open. */
function openMsOf(openSlots: readonly number[], fromMs: number, toMs: number): number {
  const clockAt = (ms: number): number => {
    const [slot, weeks] = [slotOf(ms), Math.floor(ms / WEEK_MS)];
    const [before = 0, after = 0] = [0, 1].map((next) => openSlots[(slot % WEEK_SLOTS) + next]);
    const whole = weeks * (openSlots[WEEK_SLOTS] ?? 0) + before;
    return whole * SLOT_MS + (after - before) * (ms - slot * SLOT_MS);
  };
  return clockAt(toMs) - clockAt(fromMs);
}

/** The 95th percentile of a median day, or of a median such weekday if that is longer. So an outage does not become usual. */
function usualWaitsOf(gone: readonly Stay[], openSlots: readonly number[]): readonly number[] {
  const slowOf = (stays: readonly Stay[]): number =>
    quantileOf(
      stays.map(({ atMs, tookMs }) => openMsOf(openSlots, atMs, atMs + tookMs)),
      0.95,
    ) ?? 0;
  const days = [...groupBy(gone, ({ atMs }) => dayOf(atMs))]
    .filter(([, stays]) => stays.length >= PEERS_MIN)
    .map(([day, stays]) => ({ weekday: day % 7, ms: slowOf(stays) }));
  const medianOf = (some: typeof days): number | undefined =>
    quantileOf(
      some.map(({ ms }) => ms),
      0.5,
    );
  const anyDayMs = medianOf(days) ?? slowOf(gone);
  return Array.from({ length: 7 }, (_, weekday) =>
    Math.max(anyDayMs, medianOf(days.filter((day) => day.weekday === weekday)) ?? 0),
  );
}

function quantileOf(values: readonly number[], share: number): number | undefined {
  return Float64Array.from(values).sort()[Math.ceil(values.length * share) - 1];
}

/** The share that went on in the best quarter. It leaves out stoppages: 20 in a row that did not, and all since the last that did. */
function usualShareOf(due: readonly Stay[]): number {
  const kept: Stay[] = [];
  let stopped: Stay[] = [];
  for (const stay of due) {
    if (hasGoneOn(stay)) {
      kept.push(...(stopped.length < PEERS_MIN ? stopped : []), stay);
      stopped = [];
    } else stopped.push(stay);
  }
  const parts = Math.min(4, Math.floor(kept.length / PEERS_MIN));
  const shares = Array.from({ length: parts }, (_, at) => {
    const part = kept.slice((at * kept.length) / parts, ((at + 1) * kept.length) / parts);
    return part.filter(hasGoneOn).length / part.length;
  });
  return Math.max(0, ...shares);
}

/** The usual wait, in open time, of an order that arrives at `atMs`. */
export function usualWaitOf({ usualMs }: Timing, atMs: number): number {
  return usualMs[dayOf(atMs) % 7] ?? 0;
}

/** Whether an order that reached the step at `atMs` has had enough time to go on. */
export function isDue(step: Timing, atMs: number, nowMs: number): boolean {
  const soonMs = nowMs + SLOT_MS;
  const isNearClosed = openMsOf(step.openSlots, atMs, soonMs) < soonMs - atMs - 1;
  const minMs = isNearClosed ? WAIT_MIN_NEAR_CLOSED_MS : WAIT_MIN_MS;
  const limitMs = Math.max(WAIT_FACTOR * usualWaitOf(step, atMs), minMs);
  return openMsOf(step.openSlots, atMs, nowMs) > limitMs;
}

export function isExpectedToGoOn(step: UsualStep | undefined): step is UsualStep {
  return step !== undefined && step.share > EXPECTED_SHARE;
}

/** For an order that is still at the step. One from before the step had a successor is never quiet. */
export function isQuiet(step: UsualStep | undefined, atMs: number, nowMs: number): boolean {
  return isExpectedToGoOn(step) && atMs > step.sinceMs && isDue(step, atMs, nowMs);
}

/** Until a whole week has been seen, a wait may be a night or a weekend. */
export function hasOpeningHours({ sinceMs }: Timing, nowMs: number): boolean {
  return nowMs - sinceMs >= WEEK_MS;
}

export function isEverClosed({ openSlots }: Timing): boolean {
  return openSlots[WEEK_SLOTS] !== WEEK_SLOTS;
}

/** The arrivals after `sinceMs` that are due, oldest first. There can be gaps, because weekdays have different waits. */
export function dueRangesOf(step: Timing, nowMs: number): readonly TimeRange[] {
  const ranges: [number, number][] = [];
  for (let slot = slotOf(step.sinceMs); slot <= slotOf(nowMs); slot++) {
    const fromMs = Math.max(step.sinceMs, slot * SLOT_MS - 1);
    const toMs = lastDueOf(step, [fromMs, Math.min(nowMs, (slot + 1) * SLOT_MS - 1)], nowMs);
    const last = ranges.at(-1);
    if (last?.[1] === fromMs) last[1] = toMs;
    else if (toMs > fromMs) ranges.push([fromMs, toMs]);
  }
  return ranges;
}

/** Within one half hour, the earlier arrivals are due first. */
function lastDueOf(step: Timing, [fromMs, toMs]: TimeRange, nowMs: number): number {
  if (isDue(step, toMs, nowMs)) return toMs;
  let [low, high] = [fromMs, toMs];
  while (high - low > 1) {
    const middle = Math.ceil((low + high) / 2);
    if (middle < high && isDue(step, middle, nowMs)) low = middle;
    else high = Math.min(middle, high - 1);
  }
  return low;
}
