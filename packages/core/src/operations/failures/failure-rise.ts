/** The window in which a rise is detected, in minutes, including the current minute. */
export const RISE_MINUTES = 60;
/** Fewer failures count as isolated cases. */
export const RISE_FAILURES_MIN = 5;

/** Short spans detect an outage of a busy machine; long spans detect one of a low-traffic machine. */
const SPANS_MINUTES = [1, 5, 15, RISE_MINUTES];
const FACTOR = 3;
const DEVIATIONS = 4;

/** Counts of one group's failures, and of all finished sagas of its machine. */
export interface FailureCounts {
  /** Per minute, oldest first; both arrays have {@link RISE_MINUTES} entries. */
  readonly failed: readonly number[];
  readonly ended: readonly number[];
  /** Totals for the day before that window. */
  readonly failedBefore: number;
  readonly endedBefore: number;
}

/**
 * Minutes since a group last failed within a span where its failure rate was three times the baseline and statistically
 * significant; undefined if there is no such span. Rates are compared instead of counts, so that more traffic is not a
 * rise. Without history, the baseline is 1 in 6.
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
