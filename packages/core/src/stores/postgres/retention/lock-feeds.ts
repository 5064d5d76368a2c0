import { type LowestFeedCursor, lowestFeedCursor } from "../feeds/lowest-feed-cursor.ts";
import type { Sql } from "../sql.ts";

const LOCK =
  "LOCK TABLE sagascope.feed, sagascope.feed_stream, sagascope.feed_cursor IN SHARE MODE";

/**
 * Lock feeds and their cursors until the transaction ends, and return the feed that needs the oldest events. Moving a
 * cursor back or registering a feed waits briefly for this lock.
 */
export async function lockFeeds(sql: Sql): Promise<LowestFeedCursor | undefined> {
  await sql.query("lock feeds", LOCK);
  return lowestFeedCursor(sql);
}
