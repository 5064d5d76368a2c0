import { z } from "zod";

const MINUTE_MS = 60_000;
const HOUR_MS = 3_600_000;

/**
 * For each chart range: its length, its bucket size, and the granularity of the engine counts that are summed into its
 * buckets.
 */
const RANGES = {
  "15m": { spanMs: 15 * MINUTE_MS, bucketMs: MINUTE_MS, grain: "minute", grainMs: MINUTE_MS },
  "1h": { spanMs: HOUR_MS, bucketMs: MINUTE_MS, grain: "minute", grainMs: MINUTE_MS },
  "24h": { spanMs: 24 * HOUR_MS, bucketMs: HOUR_MS, grain: "hour", grainMs: HOUR_MS },
  "7d": { spanMs: 7 * 24 * HOUR_MS, bucketMs: 4 * HOUR_MS, grain: "hour", grainMs: HOUR_MS },
} as const;

export const overviewRangeSchema = z.enum(["15m", "1h", "24h", "7d"]);
export type OverviewRange = z.infer<typeof overviewRangeSchema>;

/** A time range split into equal buckets, aligned to whole minutes or hours in UTC. */
export interface Buckets {
  readonly sinceMs: number;
  readonly bucketMs: number;
  readonly count: number;
  readonly grain: "minute" | "hour";
}

/** A range's buckets. The last one ends with the current minute or hour, so it is still in progress. */
export function bucketsOf(range: OverviewRange, now: Date): Buckets {
  const { spanMs, bucketMs, grain, grainMs } = RANGES[range];
  const endsMs = Math.floor(now.getTime() / grainMs) * grainMs + grainMs;
  return { sinceMs: endsMs - spanMs, bucketMs, count: spanMs / bucketMs, grain };
}

const DAY_MS = 24 * HOUR_MS;

/**
 * A range's buckets for dead-letter counts. Dead letters are tallied per hour, and per day after a few days. Ranges up
 * to a day therefore use 24 hourly buckets, and a week uses 7 UTC days.
 */
export function letterBucketsOf(
  range: OverviewRange,
  now: Date,
): Pick<Buckets, "sinceMs" | "bucketMs" | "count"> {
  const [bucketMs, count] = range === "7d" ? [DAY_MS, 7] : [HOUR_MS, 24];
  const endsMs = (Math.floor(now.getTime() / bucketMs) + 1) * bucketMs;
  return { sinceMs: endsMs - count * bucketMs, bucketMs, count };
}

/**
 * Convert sparse counts to one value per bucket, with 0 for empty buckets. A row outside the range is added to the
 * first or last bucket, whichever is nearer.
 */
export function spreadOverBuckets(
  { count }: Pick<Buckets, "count">,
  rows: readonly { readonly bucket: number; readonly count: number }[],
): number[] {
  const values = Array.from({ length: count }, () => 0);
  for (const row of rows) {
    const at = Math.min(count - 1, Math.max(0, row.bucket));
    values[at] = (values[at] ?? 0) + row.count;
  }
  return values;
}
