import type { ErrorRecord } from "../../../dead-letters/letter.ts";
import { maskError } from "../../../dead-letters/letter-display.ts";
import { readDisplayRedaction } from "../projects/read-redaction.ts";
import type { Sql } from "../sql.ts";

/** When the oldest undelivered event of feed `f`, stream `s` and cursor `c` was recorded. */
export const OLDEST_UNDELIVERED_AT = `least(
  (SELECT n.event_at FROM sagascope.feed_position n
   WHERE n.stream_id = s.id AND n.position > coalesce(c.position, 0)
     AND (n.subject_hash & 63) % f.partitions = c.partition
   ORDER BY n.position LIMIT 1),
  (SELECT min(p.event_at) FROM sagascope.feed_pending p
   WHERE p.stream_id = s.id AND (p.subject_hash & 63) % f.partitions = c.partition))`;

/**
 * The time lag is the age of the oldest undelivered event. The event lag is an upper bound, because it includes events
 * of other partitions and types.
 */
const LIST_FEEDS = `
  SELECT f.project, f.name, f.topic, f.sink, f.target, f.declared, f.partitions, c.partition, f.registered_at AS "registeredAt",
         s.state AS "streamState", s.last_position AS "lastPosition", c.position,
         s.last_position - coalesce(c.position, 0) AS behind,
         (SELECT count(*) FROM sagascope.feed_pending p WHERE p.stream_id = s.id) AS "notNumbered",
         ${OLDEST_UNDELIVERED_AT} AS "oldestAt",
         clock_timestamp() AS now,
         CASE WHEN c.leased_until > clock_timestamp() THEN c.owner END AS leader, c.leased_until AS "leasedUntil", c.token,
         c.failures, c.failing_since AS "failingSince", c.last_error AS "lastError", c.advanced_at AS "advancedAt"
  FROM sagascope.feed f
  JOIN sagascope.feed_stream s ON s.id = f.stream_id
  JOIN sagascope.feed_cursor c ON c.feed_id = f.id
  WHERE $1::text IS NULL OR f.project = $1
  ORDER BY f.project, f.name, c.partition`;

/** One partition of a feed, for display: its leader, position and errors. */
export interface FeedView {
  readonly project: string;
  readonly name: string;
  readonly topic: string;
  /** The kind of sink. */
  readonly sink: string;
  readonly target: string | null;
  /** Whether the project still declares the feed. No worker runs an undeclared feed. */
  readonly declared: boolean;
  readonly partitions: number;
  readonly partition: number;
  readonly registeredAt: Date;
  /** The state of the topic's stream. Nothing is delivered until it is `open`. */
  readonly streamState: "new" | "waiting" | "sweeping" | "open";
  /** The topic's highest assigned position. */
  readonly lastPosition: string;
  /** The last delivered position; null if there is none yet. */
  readonly position: string | null;
  /** An upper bound on the undelivered events. */
  readonly behind: string;
  /** The number of events that are published but have no position yet. */
  readonly notNumbered: string;
  /** When the oldest undelivered event was recorded; null if there is none. */
  readonly oldestAt: Date | null;
  /** The database's time of this read, for computing the age of `oldestAt`. */
  readonly now: Date;
  /** The leading worker; null if there is none. */
  readonly leader: string | null;
  readonly leasedUntil: Date | null;
  /** The last leader's fencing token, which every cursor update checks. */
  readonly token: string;
  /** Consecutive failures, counted towards the poison message limit. */
  readonly failures: number;
  readonly failingSince: Date | null;
  readonly lastError: ErrorRecord | null;
  readonly advancedAt: Date | null;
}

/** All registered feeds, one row per partition. */
export async function listFeeds(
  sql: Sql,
  { project }: { readonly project?: string } = {},
): Promise<readonly FeedView[]> {
  const feeds = await sql.query<FeedView>("list feeds", LIST_FEEDS, [project ?? null]);
  if (feeds.every(({ lastError }) => lastError === null)) return feeds;
  const { shared } = await readDisplayRedaction(sql);
  return feeds.map((feed) => ({
    ...feed,
    lastError: feed.lastError && maskError(feed.lastError, shared),
  }));
}
