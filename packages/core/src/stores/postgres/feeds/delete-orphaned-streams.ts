import type { Sql } from "../sql.ts";

/** Rows deleted per statement; small, so that no lock is held for long. */
const BATCH_SIZE = 10_000;

/** Finds orphaned stream ids with a skip scan over the index, so the number of rows per stream does not matter. */
const orphanedStreamsOf = (table: string) => `
  WITH RECURSIVE ids AS (
    SELECT (SELECT min(stream_id) FROM sagascope.${table}) AS id
    UNION ALL
    SELECT (SELECT min(p.stream_id) FROM sagascope.${table} p WHERE p.stream_id > ids.id) FROM ids WHERE ids.id IS NOT NULL
  ), gone AS (
    SELECT id FROM ids WHERE id IS NOT NULL AND NOT EXISTS (SELECT 1 FROM sagascope.feed_stream s WHERE s.id = ids.id)
  )`;

const deleteBatch = (
  table: string,
  place: string,
) => `${orphanedStreamsOf(table)}, old AS MATERIALIZED (
    SELECT o.stream_id, o.${place}
    FROM gone g CROSS JOIN LATERAL (
      SELECT * FROM sagascope.${table} p WHERE p.stream_id = g.id ORDER BY p.${place} LIMIT $1::int) o
    LIMIT $1::int
  ), forgotten AS (
    DELETE FROM sagascope.${table} t USING old o WHERE t.stream_id = o.stream_id AND t.${place} = o.${place} RETURNING 1
  )
  SELECT count(*)::int AS count FROM forgotten`;

const POSITIONS = deleteBatch("feed_position", "position");
const PENDING = deleteBatch("feed_pending", "event_seq");

/**
 * Delete one batch of rows that belong to deleted streams: positions of deleted feeds, and events that were being
 * published during the deletion. Nothing reads them, and a new stream gets a new id.
 *
 * @returns the number of deleted rows; at most 20,000, and 0 once none is left
 */
export async function deleteOrphanedStreamRows(sql: Sql, limit = BATCH_SIZE): Promise<number> {
  let count = 0;
  for (const statement of [POSITIONS, PENDING]) {
    const [row] = await sql.query<{ count: number }>("delete orphaned streams", statement, [limit]);
    count += row?.count ?? 0;
  }
  return count;
}
