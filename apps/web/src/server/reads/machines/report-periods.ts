import { z } from "zod";
import { REPORT_RANGES, type ReportRange } from "../../../lib/report-range.ts";
import { instantSchema } from "../instant-schema.ts";

export const HOUR_MS = 3_600_000;
const SPAN_MAX_MS = 366 * 24 * HOUR_MS;
const BUCKETS_MAX = 60;
const BUCKET_HOURS = [1, 4, 12, 24, 168];

/**
 * A preset that ends with the current hour, or an exact range. Without `from`, the range is as long as the preset. Without
 * `before`, it ends now.
 */
export const reportRangeSchema = z.object({
  range: z.enum(Object.keys(REPORT_RANGES) as ReportRange[]).default("7d"),
  from: instantSchema.optional(),
  before: instantSchema.optional(),
});

/** The chosen period, and the equally long one that ends where it begins. */
export interface Periods {
  readonly previousFrom: Date;
  readonly from: Date;
  readonly before: Date;
  /** The width of a bar in the plot. */
  readonly bucketMs: number;
}

/** Instances are tallied by the hour, so a range is widened to whole hours. A range of over 366 days is cut to its last 366. */
export function periodsOf(chosen: z.infer<typeof reportRangeSchema>, now: Date): Periods {
  const endMs = chosen.before ? Date.parse(chosen.before) : now.getTime() + 1;
  const latestMs = now.getTime() + SPAN_MAX_MS;
  const beforeMs = Math.ceil(Math.min(Math.max(0, endMs), latestMs) / HOUR_MS) * HOUR_MS;
  const wantedMs = chosen.from
    ? beforeMs - Math.floor(Date.parse(chosen.from) / HOUR_MS) * HOUR_MS
    : REPORT_RANGES[chosen.range].hours * HOUR_MS;
  const spanMs = Math.min(SPAN_MAX_MS, Math.max(HOUR_MS, wantedMs));
  const hours = BUCKET_HOURS.find((each) => spanMs <= each * HOUR_MS * BUCKETS_MAX) ?? 1;
  return {
    previousFrom: new Date(beforeMs - 2 * spanMs),
    from: new Date(beforeMs - spanMs),
    before: new Date(beforeMs),
    bucketMs: hours * HOUR_MS,
  };
}
