/** The window in which a rise is detected, in minutes, including the current minute. */
export const RISE_MINUTES = 60;
/** The fewest failures that can count as a rise; fewer are treated as isolated cases. */
export const RISE_FAILURES_MIN = 5;

/**
 * The time spans over which failure rates are checked. Short spans detect an outage of a busy machine; long spans
 * detect an outage of a low-traffic machine.
 */
const SPANS_MINUTES = [1, 5, 15, RISE_MINUTES];
const FACTOR = 3;
const DEVIATIONS = 4;

/** Counts of one group's failures, and of all finished sagas of its machine. */
export interface FailureCounts {
  /** Counts per minute, oldest first; `failed` and `ended` both have {@link RISE_MINUTES} entries. */
  readonly failed: readonly number[];
  readonly ended: readonly number[];
  /** Totals for the day before the {@link RISE_MINUTES} window. */
  readonly failedBefore: number;
  readonly endedBefore: number;
}

/**
 * The minutes since the group's last failure during a rise, or undefined if there was no rise. A rise is a span in
 * which the failure rate was three times the baseline and statistically significant. Rates are compared instead of
 * counts, so that more traffic alone is not a rise. Without history, the baseline is 1 in 6.
 */
export function minutesSinceRise(counts: FailureCounts): number | undefined {
  const { failed, ended, failedBefore, endedBefore } = counts;
  const usual = (failedBefore + 1) / (Math.max(endedBefore, failedBefore) + 6);
  const sum = (values: readonly number[], last: number, span: number) =>
    values.slice(Math.max(0, last + 1 - span), last + 1).reduce((total, one) => total + one, 0);
  const isRaised = (last: number, span: number) => {
    const count = sum(failed, last, span);
    const all = Math.max(count, sum(ended, last, span));
    const byChance = all * usual + DEVIATIONS * Math.sqrt(all * usual * (1 - usual));
    const share = Math.min(FACTOR * usual, (1 + usual) / 2);
    return count >= RISE_FAILURES_MIN && count >= all * share && count > byChance;
  };
  const last = failed.findLastIndex(
    (count, minute) => count > 0 && SPANS_MINUTES.some((span) => isRaised(minute, span)),
  );
  return last < 0 ? undefined : failed.length - 1 - last;
}
