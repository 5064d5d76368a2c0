import type { Sql } from "../sql.ts";

/**
 * Finds the feed that needs the oldest events. Positions follow commit order but times follow the clock, so the oldest
 * event ahead of a cursor need not be the next one. A stream that is still opening protects all events, because it is
 * not yet known which it will need.
 */
const LOWEST = `
  SELECT f.project, f.name AS feed, f.topic, c.position,
         CASE WHEN s.state <> 'open' THEN '-infinity' ELSE least(
           (SELECT min(n.event_at) FROM sagascope.feed_position n
            WHERE n.stream_id = s.id AND n.position > coalesce(c.position, 0)),
           (SELECT min(p.event_at) FROM sagascope.feed_pending p WHERE p.stream_id = s.id)) END AS held_since
  FROM sagascope.feed f
  JOIN sagascope.feed_stream s ON s.id = f.stream_id
  JOIN LATERAL (
    SELECT * FROM sagascope.feed_cursor c WHERE c.feed_id = f.id ORDER BY c.position NULLS FIRST LIMIT 1) c ON true
  ORDER BY held_since NULLS LAST, f.id LIMIT 1`;

/**
 * Positions are roughly in time order, so old events are among the lowest positions. The position of an open dead
 * letter's event is kept, because a replay delivers it again.
 */
const DELETE_POSITIONS = `
  WITH old AS (
    SELECT l.stream_id, l.position
    FROM sagascope.feed_stream s CROSS JOIN LATERAL (
      SELECT * FROM sagascope.feed_position p WHERE p.stream_id = s.id ORDER BY p.position LIMIT $2) l
    WHERE l.event_at < $1 AND NOT EXISTS (
      SELECT 1 FROM sagascope.event e
      JOIN sagascope.dead_letter d ON d.envelope_id = e.id AND d.source = 'feed' AND d.resolved_at IS NULL
      WHERE e.seq = l.event_seq AND e.recorded_at = l.event_at)
  ), forgotten AS (
    DELETE FROM sagascope.feed_position p USING old o
    WHERE p.stream_id = o.stream_id AND p.position = o.position RETURNING 1
  )
  SELECT count(*)::int AS count FROM forgotten`;

/** Positions deleted per topic and statement; small, so that no lock is held for long. */
const BATCH_SIZE = 10_000;

/** The feed that needs the oldest events. */
export interface LowestFeedCursor {
  readonly project: string;
  readonly feed: string;
  readonly topic: string;
  /** The last delivered position; null if there is none yet. */
  readonly position: string | null;
  /**
   * Events recorded at or after this time must be kept. While a feed's topic is being sequenced, this is the earliest
   * possible time.
   */
  readonly heldSince: Date;
}

/**
 * The limit that feeds put on retention: no registered feed, declared or not, needs events recorded before `heldSince`. Undefined
 * if no feed needs any event recorded so far.
 */
export async function lowestFeedCursor(sql: Sql): Promise<LowestFeedCursor | undefined> {
  const [row] = await sql.query<
    Omit<LowestFeedCursor, "heldSince"> & { readonly held_since: Date | number | null }
  >("find lowest feed cursor", LOWEST);
  if (row == null || row.held_since === null) return undefined;
  const { held_since: heldSince, ...feed } = row;
  return { ...feed, heldSince: typeof heldSince === "number" ? new Date(0) : heldSince };
}

/**
 * Delete the positions of events recorded before a time, once those events are dropped.
 *
 * @returns the number deleted; at most 10,000 per topic and call
 */
export async function deleteExpiredFeedPositions(sql: Sql, before: Date): Promise<number> {
  const [row] = await sql.query<{ count: number }>("delete feed positions", DELETE_POSITIONS, [
    before,
    BATCH_SIZE,
  ]);
  return row?.count ?? 0;
}
