import { FeedOperationRefusedError, UnknownFeedError } from "../../../feeds/errors.ts";
import { type FeedOperation, feedAudit, requireReason } from "../../../feeds/feed-operation.ts";
import type { FeedStart } from "../../../projects/feed.ts";
import { appendAudit } from "../audit/append-audit.ts";
import type { Sql, SqlPool } from "../sql.ts";
import { CHANGE_CHANNEL, FEED_CHANNEL } from "../workers/channels.ts";
import { findStream } from "./find-stream.ts";
import { locateStart, toStoredStart } from "./locate-start.ts";
import { lockTopic } from "./lock-topic.ts";

const FIND_FEED = "SELECT id, topic FROM sagascope.feed WHERE project = $1 AND name = $2";

/**
 * Moves a feed's cursors. It also increments the fencing token, which stops the current leader's in-flight batch from
 * moving them again.
 */
const MOVE = `
  UPDATE sagascope.feed_cursor c
  SET position = $2, token = c.token + 1, owner = NULL, leased_until = NULL,
      failed_at = NULL, failures = 0, failing_since = NULL, last_error = NULL, advanced_at = clock_timestamp(),
      suspected_at = NULL, tries = 0
  FROM (SELECT partition, position FROM sagascope.feed_cursor WHERE feed_id = $1 FOR UPDATE) old
  WHERE c.feed_id = $1 AND c.partition = old.partition
  RETURNING c.partition, old.position AS "from"`;

const READ_POSITIONS = `SELECT position AS "from" FROM sagascope.feed_cursor WHERE feed_id = $1 ORDER BY partition`;

const NOTIFY_CHANGE = `SELECT pg_notify('${FEED_CHANNEL}', $1), pg_notify('${CHANGE_CHANNEL}', '{"a":1}')`;

/** A request to move a feed's cursors. A dry run reports the old and new positions, needs no reason and changes nothing. */
export interface FeedMove extends FeedOperation {
  readonly to: FeedStart;
  readonly dryRun?: boolean;
}

/** A feed's positions before and after a move. */
export interface MovedFeed {
  /** Each partition's last delivered position before the move; null if there was none. */
  readonly from: readonly (string | null)[];
  /** The new position of all partitions; null for the beginning. */
  readonly to: string | null;
}

/**
 * Move all cursors of a feed, forwards or backwards. Later events are delivered, again if need be, with the same message ids.
 * Audited in the same transaction. The feed's leader notices before its next batch.
 *
 * @throws {FeedOperationRefusedError} without a reason, if the position is past the end of the topic, or while the topic is being sequenced
 * @throws {UnknownFeedError} if there is no such feed
 */
export async function moveFeedCursor(pool: SqlPool, operation: FeedMove): Promise<MovedFeed> {
  const reason = operation.dryRun ? "" : requireReason(operation, "move");
  const { project, feed } = operation;
  return await pool.transaction("move feed cursor", async (sql) => {
    const [known] = await sql.query<{ id: number; topic: string }>("find feed", FIND_FEED, [
      project,
      feed,
    ]);
    if (known === undefined) throw new UnknownFeedError(project, feed);
    const to = await locate(sql, known.topic, operation);
    if (operation.dryRun) {
      const positions = await sql.query<{ from: string | null }>(
        "read feed cursor",
        READ_POSITIONS,
        [known.id],
      );
      return { from: positions.map((row) => row.from), to };
    }
    const rows = await sql.query<{ partition: number; from: string | null }>(
      "move feed cursor",
      MOVE,
      [known.id, to],
    );
    rows.sort((one, other) => one.partition - other.partition);
    const moved = { from: rows.map((row) => row.from), to };
    const detail = { ...moved, asked: { ...toStoredStart(operation.to) } };
    await appendAudit(sql, [feedAudit(operation, reason, "move", "moved", detail)]);
    await sql.query("notify feed", NOTIFY_CHANGE, [known.topic]);
    return moved;
  });
}

async function locate(
  sql: Sql,
  topic: string,
  { feed, to }: FeedOperation & { readonly to: FeedStart },
): Promise<string | null> {
  await lockTopic(sql, topic);
  const stream = await findStream(sql, topic);
  if (stream?.state !== "open") {
    throw new FeedOperationRefusedError(
      feed,
      `topic '${topic}' is still being sequenced: try again shortly`,
    );
  }
  const position = await locateStart(sql, stream, to);
  if (position !== null && BigInt(position) > BigInt(stream.lastPosition)) {
    throw new FeedOperationRefusedError(feed, `the topic ends at position ${stream.lastPosition}`);
  }
  return position;
}
