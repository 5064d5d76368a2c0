// Follows `event` by its `seq`. Transactions commit out of that order, so a skipped range stays unread for a while.

import type { Sql } from "../sql.ts";
import { IS_OBSERVED } from "./read-orders.ts";

const BATCH_MAX = 5_000;
/** After this time, a gap is taken for a rollback or a deletion. */
const GAP_KEPT_MS = 3_600_000;
const GAPS_MAX = 200;

/** A range of `seq`. The last one has no end; the others are gaps, with the time at which they were noticed. */
export interface UnreadRange {
  readonly from: number;
  readonly to?: number | undefined;
  readonly noticedMs?: number | undefined;
}

export const ALL_UNREAD: readonly UnreadRange[] = [{ from: 0 }];

/** The unread events `e`, for the ranges in `json`. */
export function unreadEventsOf(json: string, limit: number): string {
  return `json_to_recordset(${json}) AS r ("from" bigint, "to" bigint) CROSS JOIN LATERAL (
    SELECT seq, recorded_at, subject, topic, machine_id FROM sagascope.event
    WHERE seq BETWEEN r."from" AND coalesce(r."to", ${Number.MAX_SAFE_INTEGER}) ORDER BY seq LIMIT ${limit}) e`;
}

/** Any event of a stored order counts: a machine may have taken the order over, or its topic is no longer observed. */
const NEXT_BATCH = `
  SELECT seq::float8, recorded_at > clock_timestamp() - interval '${GAP_KEPT_MS} milliseconds' AS "isRecent",
         CASE WHEN ${IS_OBSERVED} OR EXISTS (
           SELECT FROM sagascope.observed_order o WHERE o.id = hashtextextended(e.subject, 0) OFFSET 0) THEN subject END AS subject
  FROM (SELECT e.* FROM ${unreadEventsOf("$2::json", BATCH_MAX)} ORDER BY seq LIMIT ${BATCH_MAX}) e ORDER BY seq`;

interface EventRow {
  readonly seq: number;
  readonly isRecent: boolean;
  readonly subject: string | null;
}

interface Batch {
  readonly subjects: readonly string[];
  readonly unread: readonly UnreadRange[];
  readonly isFull: boolean;
}

/** The subjects whose orders the next unread events may change, and what is unread after them. */
export async function readBatch(
  sql: Sql,
  topics: readonly string[],
  ranges: readonly UnreadRange[],
  nowMs: number,
): Promise<Batch> {
  const values = [topics, JSON.stringify(ranges)];
  const events = await sql.query<EventRow>("read new events", NEXT_BATCH, values);
  const isFull = events.length === BATCH_MAX;
  const unread = ranges
    .flatMap((range) => remainderOf(range, events, nowMs))
    .filter(({ noticedMs = nowMs }) => isFull || nowMs - noticedMs < GAP_KEPT_MS);
  return {
    subjects: [...new Set(events.flatMap(({ subject }) => subject || []))],
    unread: unread.slice(-GAPS_MAX - 1),
    isFull,
  };
}

function remainderOf(range: UnreadRange, events: readonly EventRow[], nowMs: number) {
  const { to = Infinity, noticedMs = nowMs } = range;
  const gaps: UnreadRange[] = [];
  let { from } = range;
  for (const { seq, isRecent } of events) {
    if (seq < from || seq > to) continue;
    if (seq > from && isRecent) gaps.push({ from, to: seq - 1, noticedMs });
    from = seq + 1;
  }
  return from > to ? gaps : [...gaps, { ...range, from }];
}
