import type { HeldMachine, HeldTimers, HoldState } from "../ports/intake-store.ts";

/** By default, timers wait only for an intake that is further behind than this. */
export const BEHIND_MS = 5_000;
/** By default, they stop waiting after this much running time without progress. */
const HOLD_MAX_MS = 24 * 3_600_000;
/**
 * By default, timers wait after a broker outage for as long again as it lasted, up to this limit. That gives producers time to
 * reconnect, and child sagas time to process the backlog and report to their parents.
 */
const GRACE_MAX_MS = 30_000;
/** The most running time that one update adds. */
const STEP_MAX_MS = 3_000;
/** What the first update after an outage adds. It is not zero, so that workers which keep crashing reach the bound. */
const RESTART_MS = 200;
/**
 * A reader that has been silent for this much running time has died or lost the broker, and no longer delays the others. They
 * have received its messages by then.
 */
const SILENT_MAX_MS = 5_000;
/** A longer time without an update was an outage of the workers or the database. */
const OUTAGE_MS = 10_000;
/** A shorter hold makes no work look late. An excuse also lasts this long, which covers the time to the next update. */
const EXCUSE_MS = 3_000;
/** How long released timers stay excused by a further hold. After that, a slow intake must not hide those that do not fire. */
const RELEASED_MS = 60_000;

/** What one worker knows. */
export interface HoldReport {
  readonly reader: string;
  readonly machines: readonly HeldMachine[];
  /** The intake's `holdTimersMs`, which progress does not extend. */
  readonly holdMs: number | undefined;
  /** The time up to which it has found every message stored; undefined if it cannot reach the broker. */
  readonly caughtUpMs: number | undefined;
  /** Whether it has come closer to catching up since its last report. */
  readonly hasAdvanced?: boolean;
  /** Set if it is a standby, or stops and holds no message. Its view of the broker then counts for nothing. */
  readonly readsNothing?: boolean;
}

export function heldAfter(machines: readonly HeldMachine[], afterMs: number): HeldTimers[] {
  return machines.map((machine) => ({ ...machine, afterMs }));
}

/** Whether timers have stopped waiting for an intake that is still behind. */
export function isExceeded(waitedMs = 0, holdMs = HOLD_MAX_MS): boolean {
  return waitedMs >= holdMs;
}

/**
 * Add a worker's report to an intake's hold. The intake has caught up only as far as its slowest reader, because RabbitMQ
 * does not count the messages that another consumer holds.
 */
export function planHold(
  stored: HoldState | undefined,
  report: HoldReport,
  nowMs: number,
): HoldState {
  const before = stored ?? { caughtUpMs: 0, waitedMs: 0, updatedMs: nowMs, readers: {} };
  const isAfterOutage = nowMs - before.updatedMs > OUTAGE_MS;
  const passedMs = Math.max(0, Math.min(nowMs - before.updatedMs, STEP_MAX_MS));
  const stepMs = isAfterOutage ? RESTART_MS : passedMs;
  const ownMs = report.readsNothing ? undefined : report.caughtUpMs;
  const isReplaced = ownMs !== undefined || report.readsNothing;
  const readers = Object.entries(before.readers)
    .map(([id, one]) => [id, { ...one, silentMs: one.silentMs + passedMs }] as const)
    .filter(
      ([id, { silentMs }]) => !(isReplaced && id === report.reader) && silentMs < SILENT_MAX_MS,
    );
  if (ownMs !== undefined) readers.push([report.reader, { caughtUpMs: ownMs, silentMs: 0 }]);
  const slowestMs = readers.length > 0 ? Math.min(...readers.map(([, one]) => one.caughtUpMs)) : 0;
  const readUpToMs = Math.min(nowMs, Math.max(before.caughtUpMs, slowestMs));
  const isDefault = report.holdMs === undefined;
  let graceMs = stored?.graceMs ?? 0;
  if (readUpToMs > before.caughtUpMs) graceMs = Math.max(0, graceMs - stepMs);
  else if (isDefault && readers.length === 0 && nowMs - before.caughtUpMs > BEHIND_MS)
    graceMs = Math.min(graceMs + stepMs, GRACE_MAX_MS);
  const caughtUpMs = graceMs > 0 ? before.caughtUpMs : readUpToMs;
  // Only a hold that had ended starts again after an outage. Otherwise workers that keep crashing would never end it.
  const startsAgain = isAfterOutage && isExceeded(before.waitedMs, report.holdMs);
  // Only the slowest reader's progress counts. Otherwise a healthy one would hold the timers forever for one that is stuck.
  const hasProgress =
    readUpToMs > before.caughtUpMs || (report.hasAdvanced && (ownMs ?? Infinity) <= readUpToMs);
  const behindMs = nowMs - caughtUpMs;
  const waitedMs =
    startsAgain || (isDefault && hasProgress) ? 0 : Math.min(before.waitedMs + stepMs, behindMs);
  const isLong =
    !isExceeded(waitedMs, report.holdMs) && behindMs > (isDefault ? BEHIND_MS : EXCUSE_MS);
  return {
    machines: report.machines.map(({ machineId }) => machineId),
    ...{ caughtUpMs, waitedMs, updatedMs: nowMs },
    ...(graceMs > 0 && { graceMs }),
    ...(isLong && { held: heldAfter(report.machines, caughtUpMs) }),
    readers: Object.fromEntries(readers),
    excused: excuse(stored?.excused, caughtUpMs, isLong, nowMs),
  };
}

function excuse(
  before: HoldState["excused"],
  caughtUpMs: number,
  isLong: boolean,
  nowMs: number,
): HoldState["excused"] {
  const last = before && caughtUpMs > before.fromMs ? { releasedMs: nowMs, ...before } : before;
  if (!isLong) return last;
  const continues = last !== undefined && nowMs - (last.releasedMs ?? nowMs) < RELEASED_MS;
  return { ...(continues ? last : { fromMs: caughtUpMs }), untilMs: nowMs + EXCUSE_MS };
}
