/** A rise is looked for in this many minutes, the current one included. */
export const RISE_MINUTES = 60;
/** Fewer failures are single cases. */
export const RISE_FAILURES_MIN = 5;

/** A short span finds an outage of a busy machine, and a long one that of a quiet machine. */
const SPANS_MINUTES = [1, 5, 15, RISE_MINUTES];
const FACTOR = 3;
const DEVIATIONS = 4;

/** The failures of one group, and all sagas of its machine that ended. */
export interface FailureCounts {
  /** By minute, oldest first; {@link RISE_MINUTES} of each. */
  readonly failed: readonly number[];
  readonly ended: readonly number[];
  /** In the day before those minutes. */
  readonly failedBefore: number;
  readonly endedBefore: number;
}

/**
 * How many minutes ago a group last failed in a span where its share of the ended sagas was three times the usual one, and more than
 * chance explains; undefined if there is no such span. Shares, so that more traffic is no rise. Without history, 1 in 6 counts as usual.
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
