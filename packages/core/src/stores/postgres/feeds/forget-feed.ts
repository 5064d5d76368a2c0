import { FeedOperationRefusedError, UnknownFeedError } from "../../../feeds/errors.ts";
import { type FeedOperation, feedAudit, requireReason } from "../../../feeds/feed-operation.ts";
import { appendAudit } from "../audit/append-audit.ts";
import type { SqlPool } from "../sql.ts";
import { CHANGE_CHANNEL } from "../workers/channels.ts";
import { deleteOrphanedStreamRows } from "./delete-orphaned-streams.ts";
import { lockTopic } from "./lock-topic.ts";

const FIND_TOPIC = "SELECT topic FROM sagascope.feed WHERE project = $1 AND name = $2";

const FIND_FEED = `
  SELECT f.id, f.topic, f.stream_id AS "streamId",
         (SELECT min(c.owner) FROM sagascope.feed_cursor c
          WHERE c.feed_id = f.id AND c.leased_until > clock_timestamp()) AS leader
  FROM sagascope.feed f WHERE f.project = $1 AND f.name = $2`;

const DELETE_FEED = "DELETE FROM sagascope.feed WHERE id = $1";

const DELETE_STREAM = `
  DELETE FROM sagascope.feed_stream s
  WHERE s.id = $1 AND NOT EXISTS (SELECT 1 FROM sagascope.feed f WHERE f.stream_id = s.id)`;

const NOTIFY_CHANGE = `SELECT pg_notify('${CHANGE_CHANNEL}', '{"a":1}')`;

/**
 * Delete a feed and its cursors. If it was the topic's last feed, the topic is no longer sequenced, and a later feed sequences it again.
 * Audited in the same transaction. Event positions are then deleted in batches; retention deletes any that a crash leaves behind.
 *
 * @throws {FeedOperationRefusedError} without a reason, or while a worker leads the feed
 * @throws {UnknownFeedError} if there is no such feed
 */
export async function forgetFeed(pool: SqlPool, operation: FeedOperation): Promise<void> {
  const reason = requireReason(operation, "forget");
  const { project, feed } = operation;
  await pool.transaction("remove feed", async (sql) => {
    const [read] = await sql.query<{ topic: string }>("find feed", FIND_TOPIC, [project, feed]);
    if (read !== undefined) await lockTopic(sql, read.topic);
    const [known] = await sql.query<{
      id: number;
      topic: string;
      streamId: number;
      leader: string | null;
    }>("find feed", FIND_FEED, [project, feed]);
    if (known === undefined) throw new UnknownFeedError(project, feed);
    if (known.leader !== null) {
      throw new FeedOperationRefusedError(
        feed,
        `worker '${known.leader}' is running it: stop that worker first`,
      );
    }
    await sql.query("delete feed", DELETE_FEED, [known.id]);
    await sql.query("delete feed stream", DELETE_STREAM, [known.streamId]);
    const detail = { topic: known.topic };
    await appendAudit(sql, [feedAudit(operation, reason, "forget", "forgotten", detail)]);
    await sql.query("notify of changes", NOTIFY_CHANGE);
  });
  // One transaction per batch, because deleting millions of rows in one would hold back vacuum.
  while ((await deleteOrphanedStreamRows(pool)) > 0);
}
