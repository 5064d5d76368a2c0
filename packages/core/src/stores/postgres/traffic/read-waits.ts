// Reads the orders that wait at one step.

import type { StepProgress } from "../../../operations/diagnosis/culprit.ts";
import type { StepSummary } from "../../../operations/diagnosis/step-summary.ts";
import {
  dueRangesOf,
  HISTORY_MS,
  type TimeRange,
  WAIT_MIN_MS,
} from "../../../operations/diagnosis/usual-step.ts";
import type { TopicEvent } from "../../../operations/diagnosis/usually.ts";
import { type JudgedStep, WINDOW } from "../../../operations/incidents/stall-rule.ts";
import type { Sql } from "../sql.ts";

/** `findQuietRun` searches this many of a step's newest quiet orders. */
const GAPS_MAX = 2_000;

const IS_OPEN = "o.step_id = $1 AND o.is_open";
const RANGES = `(SELECT to_timestamp((r ->> 0)::float8 / 1000) AS low, to_timestamp((r ->> 1)::float8 / 1000) AS high
                 FROM json_array_elements($2::json) r LIMIT (SELECT NULL::int)) r`;
const IS_IN_RANGE = "arrived_at > r.low AND arrived_at <= r.high";
const msOf = (time: string): string => `extract(epoch FROM ${time}) * 1000`;

/** For step $1 and its due ranges $2. */
const WAITS = `
  SELECT
    (SELECT coalesce(sum((SELECT count(*) FROM sagascope.observed_order o WHERE ${IS_OPEN} AND ${IS_IN_RANGE})), 0)::int
     FROM ${RANGES}) AS total,
    (SELECT coalesce(json_agg(json_build_object('subject', e.subject, 'atMs', ${msOf("o.arrived_at")}) ORDER BY o.arrived_at), '[]')
     FROM (SELECT o.* FROM ${RANGES} CROSS JOIN LATERAL (
             SELECT * FROM sagascope.observed_order o WHERE ${IS_OPEN} AND ${IS_IN_RANGE} ORDER BY arrived_at LIMIT $3) o
           ORDER BY arrived_at LIMIT $3) o
     CROSS JOIN LATERAL (SELECT subject FROM sagascope.event WHERE seq = o.last_seq AND recorded_at = o.last_at LIMIT 1) e) AS oldest,
    (SELECT coalesce(json_agg(json_build_object(
              'atMs', ${msOf("v.arrived_at")}, 'isWaiting', ${IS_OPEN}, 'storedAtMs', ${msOf("o.last_at")}) ORDER BY v.arrived_at DESC), '[]')
     FROM (SELECT v.* FROM ${RANGES} CROSS JOIN LATERAL (
             SELECT * FROM sagascope.observed_visit WHERE step_id = $1 AND ${IS_IN_RANGE} ORDER BY arrived_at DESC LIMIT ${WINDOW}) v
           ORDER BY arrived_at DESC LIMIT ${WINDOW}) v
     JOIN sagascope.observed_order o ON o.id = v.order_id) AS newest`;

/**
 * The `StepProgress` of step $1. Only its most frequent next type, $2, counts as progress, because another type, such as a
 * cancellation, can arrive while a service is down. If nothing follows the step, $2 is null, and $3 is the step's last type,
 * which is used to find `firstEndMs`.
 */
const PROGRESS = `
  WITH passed AS (
    SELECT (SELECT v.arrived_at FROM sagascope.observed_visit v
            WHERE $2::jsonb IS NOT NULL AND v.step_id = $1
              AND (SELECT step_id FROM sagascope.observed_order WHERE id = v.order_id)
                = ANY (ARRAY(SELECT id FROM sagascope.observed_step WHERE types::jsonb @> $2::jsonb))
            ORDER BY v.arrived_at DESC LIMIT 1) AS at)
  SELECT coalesce(${msOf("at")}, 0)::float8 AS "passedAtMs",
    (SELECT coalesce(json_agg(json_build_object('atMs', ${msOf("arrived_at")}, 'storedAtMs', ${msOf("last_at")}) ORDER BY arrived_at), '[]')
     FROM (SELECT * FROM sagascope.observed_order o WHERE ${IS_OPEN} AND arrived_at > coalesce(at, '-infinity')
           ORDER BY arrived_at LIMIT ${WINDOW}) o) AS "firstWaiting",
    (SELECT max(facts -> 'steps' -> $1::bigint::text ->> 'blamedKey') FROM sagascope.stall) AS "blamedKey",
    (SELECT min((summary ->> 'firstMs')::float8) FROM sagascope.observed_step
     WHERE $3::jsonb IS NOT NULL AND CASE WHEN types::jsonb @> $3::jsonb THEN jsonb_build_array(summary -> 'after') @> $3::jsonb
       AND ((summary ->> 'isEnd')::boolean OR json_array_length(summary -> 'next') = 0) END) AS "firstEndMs"
  FROM passed`;

/** For step $1 and its due ranges $2. */
const GAPS = `
  SELECT (${msOf("arrived_at")})::float8 AS "atMs", (SELECT count(*)::int FROM (
    SELECT FROM sagascope.observed_visit v WHERE v.step_id = $1 AND v.arrived_at > o.before AND v.arrived_at <= o.arrived_at LIMIT ${WINDOW}) v) AS gap
  FROM (SELECT arrived_at, lag(arrived_at) OVER (ORDER BY arrived_at) AS before FROM (
          SELECT o.arrived_at FROM ${RANGES} CROSS JOIN LATERAL (
            SELECT arrived_at FROM sagascope.observed_order o WHERE ${IS_OPEN} AND ${IS_IN_RANGE} ORDER BY arrived_at DESC LIMIT ${GAPS_MAX}) o
          ORDER BY arrived_at DESC LIMIT ${GAPS_MAX}) o) o
  ORDER BY arrived_at`;

export interface WaitingOrder {
  readonly subject: string;
  readonly waitedMs: number;
}

/** The orders that have had enough time to advance. That time is one minute if too few orders have advanced to measure it. */
export interface DueOrders {
  /** How many of the newest ones were checked, and how many of those are still at the step. */
  readonly of: number;
  readonly waiting: number;
  /** Those that were checked, newest first. `storedAtMs` is when the order's newest event was stored. */
  readonly newest: readonly {
    readonly atMs: number;
    readonly isWaiting: boolean;
    readonly storedAtMs: number;
  }[];
  /** All that are still at the step, and those that have waited longest. */
  readonly total: number;
  readonly oldest: readonly WaitingOrder[];
}

interface WaitRow extends Pick<DueOrders, "total" | "newest"> {
  readonly oldest: readonly { readonly subject: string; readonly atMs: number }[];
}

export async function readProgress(
  sql: Sql,
  stepId: string,
  { next: [next], after, isEnd }: StepSummary,
): Promise<StepProgress> {
  const jsonOf = (type: TopicEvent | undefined): string | null =>
    type ? JSON.stringify([{ event: type.event, service: type.service, topic: type.topic }]) : null;
  const values = next && !isEnd ? [stepId, jsonOf(next), null] : [stepId, null, jsonOf(after)];
  const [row] = await sql.query<StepProgress>("read a step's progress", PROGRESS, values);
  return {
    firstWaiting: [],
    ...row,
    blamedKey: row?.blamedKey ?? undefined,
    firstEndMs: row?.firstEndMs ?? undefined,
  };
}

/**
 * Read a step's `quietGaps`. With more than `GAPS_MAX` quiet orders, the first entry is backdated to the step's first arrival,
 * so that a longer run keeps its start time.
 */
export async function readQuietGaps(
  sql: Sql,
  {
    id,
    summary,
    quiet,
  }: { readonly id: string; readonly summary: StepSummary; readonly quiet: number },
  nowMs: number,
): Promise<JudgedStep["quietGaps"]> {
  if (quiet === 0) return [];
  const values = [id, JSON.stringify(rangesOf(summary, nowMs))];
  const gaps = await sql.query<JudgedStep["quietGaps"][number]>("read quiet orders", GAPS, values);
  return quiet > GAPS_MAX ? gaps.with(0, { atMs: summary.firstMs, gap: 0 }) : gaps;
}

/** The orders that reached a step within `ranges`. */
export async function readWaits(
  sql: Sql,
  stepId: string,
  ranges: readonly TimeRange[],
  oldestMax: number,
  nowMs: number,
): Promise<DueOrders> {
  const values = [stepId, JSON.stringify(ranges), oldestMax];
  const [row] = await sql.query<WaitRow>("count waiting orders", WAITS, values);
  const { total = 0, newest = [], oldest = [] } = row ?? {};
  return {
    of: newest.length,
    waiting: newest.filter(({ isWaiting }) => isWaiting).length,
    newest,
    total,
    oldest: oldest.map(({ subject, atMs }) => ({ subject, waitedMs: nowMs - atMs })),
  };
}

/** The ranges of arrival times whose orders have had enough time to advance. */
export function rangesOf({ usual }: StepSummary, nowMs: number): readonly TimeRange[] {
  return usual ? dueRangesOf(usual, nowMs) : [[nowMs - HISTORY_MS, nowMs - WAIT_MIN_MS]];
}
