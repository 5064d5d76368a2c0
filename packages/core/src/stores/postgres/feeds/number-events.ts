import type { Sql } from "../sql.ts";

/**
 * Events scanned per call, oldest first. A limited scan is safe, because an event can be held back only by earlier
 * events.
 */
const SCAN_MAX = 10_000;
/**
 * Maximum wait for a transaction that may still publish an earlier event. Longer than most request-serving
 * transactions.
 */
const WAIT_MAX_MS = 1_000;

/**
 * Numbers events in the order they were written, but only those whose transaction is older than every open one, and
 * never after a waiting event of the same subject. A subject therefore keeps its `seq` order even if its writers were
 * not serialized.
 *
 * Positions are assigned after commit and only increase, so no event can appear below one that was already read.
 * Serialized writers (a machine's steps, or writers that lock a row) are in order whenever the visible events are
 * numbered by `seq`. The wait can therefore time out, so a transaction left open in any database of the server delays a
 * topic instead of stopping it.
 */
const NUMBER = `
  WITH horizon AS MATERIALIZED (
    SELECT pg_snapshot_xmin(pg_current_snapshot()) AS xmin,
           clock_timestamp() - $3::double precision * interval '1 millisecond' AS patience
  ), looked_at AS (
    SELECT p.event_seq, p.event_at, p.subject_hash, p.writer >= h.xmin AND p.event_at > h.patience AS waits
    FROM (
      SELECT * FROM sagascope.feed_pending WHERE stream_id = $1 ORDER BY event_seq LIMIT $2) p, horizon h
  ), judged AS (
    SELECT *, min(event_seq) FILTER (WHERE waits) OVER (PARTITION BY subject_hash) AS first_waiting FROM looked_at
  ), ready AS (
    SELECT *, row_number() OVER (ORDER BY event_seq) AS n
    FROM judged WHERE first_waiting IS NULL OR event_seq < first_waiting
  ), taken AS (
    DELETE FROM sagascope.feed_pending p USING ready r WHERE p.stream_id = $1 AND p.event_seq = r.event_seq
  ), numbered AS (
    INSERT INTO sagascope.feed_position (stream_id, position, event_seq, event_at, subject_hash)
    SELECT s.id, s.last_position + r.n, r.event_seq, r.event_at, r.subject_hash
    FROM ready r, sagascope.feed_stream s WHERE s.id = $1
    RETURNING 1
  ), counted AS (
    UPDATE sagascope.feed_stream SET last_position = last_position + (SELECT count(*) FROM numbered)
    WHERE id = $1 AND EXISTS (SELECT 1 FROM ready)
  )
  SELECT count(*) = $2 OR count(*) > (SELECT count(*) FROM ready) AS "isHeldBack" FROM looked_at`;

/**
 * Assign positions to an open stream's ready events. Needs the topic's lock, taken in an earlier statement.
 *
 * @returns whether any event is still waiting or lies beyond the scan limit
 */
export async function numberEvents(
  sql: Sql,
  streamId: number,
  patienceMs = WAIT_MAX_MS,
): Promise<boolean> {
  const [row] = await sql.query<{ isHeldBack: boolean }>("number events", NUMBER, [
    streamId,
    SCAN_MAX,
    patienceMs,
  ]);
  return row?.isHeldBack ?? false;
}
