import type { ReceiverCounts, ReceiverProblem } from "../brokers/broker-monitor.ts";
import { DAY_MS, MINUTE_MS } from "../kernel/time-units.ts";

/** One attempt to read a receiver. */
export type ReceiverSample = { readonly broker: string } & (
  | { readonly counts: ReceiverCounts; readonly problem?: undefined }
  | { readonly problem: ReceiverProblem; readonly counts?: undefined }
);

/** A rise of the backlog that has not been reversed. */
interface Rise {
  readonly sinceMs: number;
  readonly from: number;
  readonly peak: number;
  readonly peakAtMs: number;
}

/** The latest successful reading, with what follows from those before it. */
export interface StoredReading extends ReceiverCounts {
  readonly atMs: number;
  readonly noConsumerSinceMs?: number | undefined;
  readonly rise?: Rise | undefined;
  /** The current stoppage, and how much of it is counted in `days`. */
  readonly stuck?: { readonly sinceMs: number; readonly watchedMs: number } | undefined;
  /** When the queue was last seen without a consumer. Cleared once the receiver makes progress. */
  readonly stoppedAtMs?: number | undefined;
  /** The time of the latest reading that showed new `basic.get` requests. */
  readonly polledAtMs?: number | undefined;
  /** When the backlog was last 0. */
  readonly emptyAtMs?: number | undefined;
  /** Every message that the broker had at this time has been acknowledged. */
  readonly clearedAtMs?: number | undefined;
  /** The partitions' ends at an earlier reading, which the group has yet to reach. */
  readonly mark?: { readonly atMs: number; readonly ends: Record<string, number> } | undefined;
}

/** All that is stored about a receiver. */
export interface ReceiverRecord {
  readonly broker: string;
  /** The time of the latest attempt. */
  readonly atMs: number;
  /** Set if the latest attempt failed. */
  readonly problem?: ReceiverProblem | undefined;
  readonly last?: StoredReading | undefined;
  readonly watchedSinceMs?: number | undefined;
  /** The last four weeks, by days since the epoch. */
  readonly days: readonly (readonly [day: number, watchedMs: number, stuckMs: number])[];
}

/** An older reading says nothing about the present, and a longer gap between readings was not watched. */
export const STALE_MS = 90_000;
/** A healthy backlog also rises for a few readings in a row. */
const GROWING_AFTER_MS = 2 * MINUTE_MS;
/** The share of a rise by which the backlog may dip. */
const DIP_MAX = 0.1;
/** A stoppage that is seen before and after a restart of the workers is one stoppage. */
const STOPPAGE_GAP_MAX_MS = 15 * MINUTE_MS;
/**
 * How long a consumer must stay connected to count as recovered if no acknowledgement is seen. A lower backlog is no proof,
 * because a crashing consumer lowers it briefly by its prefetch.
 */
const RECOVERED_AFTER_MS = 2 * MINUTE_MS;
/** A service that polls its queue counts as a consumer for this long after each poll. */
const POLL_GAP_MAX_MS = 2 * MINUTE_MS;
const DAYS_KEPT = 28;

/** The record after an attempt that began at `atMs`. */
export function addSample(
  before: ReceiverRecord | undefined,
  { broker, counts, problem }: ReceiverSample,
  atMs: number,
): ReceiverRecord {
  const today = Math.floor(atMs / DAY_MS);
  const days = (before?.days ?? []).filter(([day]) => day > today - DAYS_KEPT);
  if (counts === undefined) {
    // A queue that is created again shares nothing with the deleted one but its habits.
    const last = problem.reason === "missing" ? undefined : before?.last;
    return { ...before, broker, atMs, problem, last, days };
  }
  const earlier = before?.last;
  const gapMs = earlier === undefined ? Number.POSITIVE_INFINITY : atMs - earlier.atMs;
  const previous = gapMs >= 0 && gapMs <= STALE_MS ? earlier : undefined;
  const watchedMs = previous === undefined ? 0 : gapMs;

  const cleared = clearedOf(earlier, counts, atMs);
  const keepsUp =
    (cleared.clearedAtMs !== undefined && atMs - cleared.clearedAtMs <= STALE_MS) ||
    (counts.acks ?? 0) - (previous?.acks ?? Infinity) >= counts.backlog;
  const hasPolled = previous !== undefined && (counts.polls ?? 0) > (previous.polls ?? 0);
  const polledAtMs = hasPolled ? atMs : earlier?.polledAtMs;
  const isPolled = polledAtMs !== undefined && atMs - polledAtMs <= POLL_GAP_MAX_MS;
  const noConsumerSinceMs =
    counts.hasConsumers === false && !isPolled
      ? hasAdvanced(previous, counts)
        ? atMs
        : (previous?.noConsumerSinceMs ?? atMs)
      : undefined;
  const isStillStopped = previous !== undefined && hasNoProgress(previous, counts, atMs);
  const stoppedAtMs =
    noConsumerSinceMs !== undefined ? atMs : isStillStopped ? previous.stoppedAtMs : undefined;
  const rise =
    keepsUp && hasAdvanced(previous, counts) ? undefined : riseOf(previous, counts, atMs);
  const stuckSinceMs = noConsumerSinceMs ?? stoppedAtMs ?? growingSinceOf({ rise, atMs });
  const ongoing = gapMs <= STOPPAGE_GAP_MAX_MS ? earlier?.stuck : undefined;
  const isOngoing =
    ongoing !== undefined &&
    stuckSinceMs !== undefined &&
    !(noConsumerSinceMs !== undefined && hasAdvanced(earlier, counts));
  const stuckMs = isOngoing ? watchedMs : 0;
  const stuck = isOngoing
    ? { sinceMs: ongoing.sinceMs, watchedMs: ongoing.watchedMs + watchedMs }
    : stuckSinceMs === undefined
      ? undefined
      : { sinceMs: stuckSinceMs, watchedMs: 0 };

  const [, watchedToday = 0, stuckToday = 0] = days.find(([day]) => day === today) ?? [];
  return {
    broker,
    atMs,
    last: {
      // Keep the last total while the management API is down. Otherwise, all earlier polls would count as new when it is back.
      polls: earlier?.polls,
      ...counts,
      ...cleared,
      atMs,
      noConsumerSinceMs,
      rise,
      stuck,
      stoppedAtMs,
      polledAtMs,
      emptyAtMs: counts.backlog === 0 && !isStillStopped ? atMs : earlier?.emptyAtMs,
    },
    watchedSinceMs: before?.watchedSinceMs ?? atMs,
    days: [
      ...days.filter(([day]) => day !== today),
      [today, watchedToday + watchedMs, stuckToday + stuckMs],
    ],
  };
}

/** Since when the backlog has grown, if that has lasted long enough to mean something. */
export function growingSinceOf({
  rise,
  atMs,
}: Pick<StoredReading, "rise" | "atMs">): number | undefined {
  return rise !== undefined && atMs - rise.sinceMs >= GROWING_AFTER_MS ? rise.sinceMs : undefined;
}

function riseOf(
  previous: StoredReading | undefined,
  { backlog }: ReceiverCounts,
  atMs: number,
): Rise | undefined {
  if (previous === undefined) return undefined;
  const { rise } = previous;
  if (rise === undefined)
    return backlog > previous.backlog
      ? { sinceMs: previous.atMs, from: previous.backlog, peak: backlog, peakAtMs: atMs }
      : undefined;
  if (backlog >= rise.peak) return { ...rise, peak: backlog, peakAtMs: atMs };
  const isDip =
    rise.peak - backlog <= DIP_MAX * (rise.peak - rise.from) &&
    atMs - rise.peakAtMs < GROWING_AFTER_MS;
  return isDip ? rise : undefined;
}

/** Whether a receiver that has stopped with a backlog is still stopped, even if a consumer has connected, as in a crash loop. */
function hasNoProgress(previous: StoredReading, counts: ReceiverCounts, atMs: number): boolean {
  const { stoppedAtMs, emptyAtMs } = previous;
  if (stoppedAtMs === undefined || emptyAtMs === previous.atMs) return false;
  if (counts.backlog === 0 && (counts.isComplete || counts.hasConsumers === false)) return false;
  if (hasAdvanced(previous, counts)) return false;
  return (
    atMs - stoppedAtMs < RECOVERED_AFTER_MS || (counts.acks !== undefined && counts.backlog > 0)
  );
}

/** Whether a message has been acknowledged or committed since the earlier reading, which proves that there was a consumer. */
function hasAdvanced(
  earlier: StoredReading | undefined,
  { offsets = {}, acks = 0 }: ReceiverCounts,
): boolean {
  if (acks > (earlier?.acks ?? acks)) return true;
  return Object.entries(offsets).some(
    ([key, [next]]) => next > (earlier?.offsets?.[key]?.[0] ?? next),
  );
}

/** A busy group's lag is never 0, so compare its offsets with the ends of an earlier reading. */
function clearedOf(
  earlier: StoredReading | undefined,
  { backlog, isComplete, ageMs = 0, offsets }: ReceiverCounts,
  atMs: number,
): Pick<StoredReading, "clearedAtMs" | "mark"> {
  if (backlog === 0 && isComplete) return { clearedAtMs: atMs - ageMs };
  if (offsets === undefined) return { clearedAtMs: earlier?.clearedAtMs };
  const isRewound = Object.entries(offsets).some(
    ([key, [next]]) => next < (earlier?.offsets?.[key]?.[0] ?? 0),
  );
  const { mark, clearedAtMs } = (isRewound ? undefined : earlier) ?? {};
  const isReached = Object.entries(mark?.ends ?? {}).every(
    ([key, end]) => (offsets[key]?.[0] ?? end) >= Math.min(end, offsets[key]?.[1] ?? end),
  );
  if (!isReached) return { clearedAtMs, mark };
  const ends = Object.fromEntries(Object.entries(offsets).map(([key, [, end]]) => [key, end]));
  return { clearedAtMs: mark?.atMs ?? clearedAtMs, mark: { atMs, ends } };
}
