import { LETTER_STATES, type LetterSearch } from "@sagascope/core/internal";
import { EVIDENCES } from "@sagascope/core/internal/reasons";
import { z } from "zod";
import { instantSchema } from "../instant-schema.ts";

const HOUR_MS = 3_600_000;

/** The `since` filter values, in hours. */
const SINCE_HOURS = { "15m": 0.25, "1h": 1, "24h": 24, "7d": 7 * 24, "30d": 30 * 24 } as const;

/** The dead-letter list's filters, all of which appear in the page's URL. */
export const letterFilterSchema = z.object({
  state: z.enum(LETTER_STATES).default("open"),
  /** The machine, relay or feed that failed. */
  machine: z.string().max(1_024).optional(),
  reason: z.string().max(100).optional(),
  /** The fingerprint of a cause, or the id of a fold. */
  cause: z.string().max(1_024).optional(),
  /** What is known of an unknown outcome. */
  evidence: z.enum(EVIDENCES).optional(),
  type: z.string().max(1_024).optional(),
  /** Only dead letters captured within this period before now. */
  since: z.enum(["15m", "1h", "24h", "7d", "30d"]).optional(),
  /** Captured at or after this instant; overrides `since`. */
  from: instantSchema.optional(),
  /** Captured before this instant. */
  before: instantSchema.optional(),
  /** A substring of the subject. */
  q: z.string().trim().max(1_024).optional(),
});

export type LetterFilter = z.infer<typeof letterFilterSchema>;

/** The start of the filter's time range, if any. */
function capturedFromOf({ since, from }: LetterFilter, now: Date): Date | undefined {
  if (from !== undefined) return new Date(from);
  return since && new Date(now.getTime() - SINCE_HOURS[since] * HOUR_MS);
}

/** Convert a filter to core's `LetterSearch`. */
export function searchOf(filter: LetterFilter, now: Date): LetterSearch {
  const { state, machine, reason, cause, type, q, since, from, before } = filter;
  const capturedFrom = capturedFromOf(filter, now);
  // These time filters need exact counts, because the precomputed tallies are only hourly.
  const isExact = from !== undefined || before !== undefined || since === "15m" || since === "1h";
  return {
    state,
    consumer: machine,
    reason,
    cause,
    evidence: filter.evidence,
    eventType: type,
    subject: q,
    capturedFrom,
    capturedWithin: isExact
      ? { from: capturedFrom, before: before === undefined ? undefined : new Date(before) }
      : undefined,
  };
}
