import type { Promotion, ScheduleStore } from "../../../ports/schedule-store.ts";
import { NOW } from "../now.ts";
import type { Sql, SqlPool } from "../sql.ts";
import { CHANGE_CHANNEL, FEED_CHANNEL, WORK_CHANNEL } from "../workers/channels.ts";
import { conversationsNotification } from "./conversation-notification.ts";
import { arrivalOf } from "./event-rows.ts";

const NEXT_DUE = `
  SELECT greatest(0, extract(epoch FROM due_at - clock_timestamp()) * 1000)::double precision AS due_in_ms
  FROM sagascope.scheduled_event ORDER BY due_at, seq LIMIT 1`;

/**
 * Takes the lock that lets only one worker promote scheduled events at a time. This is a separate statement, so that
 * the snapshot of `PROMOTE` includes the previous lock holder's commit.
 */
const LEAD = "SELECT pg_try_advisory_xact_lock(727075, 1) AS leads";

/**
 * The time for which the promoted event `e` was scheduled. An INSERT cannot return columns of its source rows, so new
 * events are matched to their source rows by position, with `width_bucket` as a binary search.
 */
const SCHEDULED_FOR = `
  (SELECT array_agg(greatest(due_at, set_at) ORDER BY due_at, seq) FROM taken)
    [width_bucket(e.seq, (SELECT array_agg(seq ORDER BY seq) FROM arrived))]`;

/**
 * Publishes scheduled events that are due. Skips events that are locked for replacement or cancellation, along with
 * later events of the same subject. Also skips events replaced since the statement began, because an event scheduled
 * just before that replacement is not in the statement's snapshot.
 */
const PROMOTE = `
  WITH due AS MATERIALIZED (
    SELECT topic, key, subject, due_at, seq FROM sagascope.scheduled_event
    WHERE due_at <= ${NOW} ORDER BY due_at, seq LIMIT $1
  ), looked_at AS MATERIALIZED (
    SELECT d.topic, d.key, d.subject, d.due_at, d.seq, f.key IS NOT NULL AS is_free
    FROM due d
    LEFT JOIN LATERAL (
      SELECT s.key FROM sagascope.scheduled_event s
      WHERE s.topic = d.topic AND s.key = d.key AND s.seq = d.seq
      FOR UPDATE SKIP LOCKED
    ) f ON true
  ), ready AS (
    SELECT topic, key, bool_and(is_free) OVER (PARTITION BY subject ORDER BY due_at, seq) AS is_next FROM looked_at
  ), taken AS (
    DELETE FROM sagascope.scheduled_event s USING ready r
    WHERE r.is_next AND s.topic = r.topic AND s.key = r.key
    RETURNING s.*
  ), ${arrivalOf("(SELECT t.*, NULL::integer AS revision FROM taken t) a ORDER BY a.due_at, a.seq", SCHEDULED_FOR)}
  SELECT (SELECT count(*) FROM looked_at)::int AS "lookedAt",
         (SELECT count(*) FROM arrived)::int AS promoted,
         (SELECT array_agg(DISTINCT project) FROM waiting) AS projects,
         (SELECT array_agg(topic) FROM fed) AS topics,
         (SELECT array_agg(DISTINCT correlation_id) FROM taken WHERE direction = 'received') AS conversations`;

interface Promoted {
  readonly lookedAt: number;
  readonly promoted: number;
  readonly projects: readonly string[] | null;
  readonly topics: readonly string[] | null;
  readonly conversations: readonly string[] | null;
}

/** {@link ScheduleStore} on PostgreSQL. Costs one statement when nothing is due. */
export function postgresScheduleStore(sql: SqlPool): Pick<ScheduleStore, "promoteDue"> {
  return {
    async promoteDue(limit) {
      const dueInMs = await findNextDue(sql);
      if (dueInMs === undefined || dueInMs > 0) {
        return { promoted: 0, held: 0, nextDueInMs: dueInMs };
      }
      const done = await sql.transaction("promote scheduled events", (tx) => promote(tx, limit));
      if (done === undefined) return { promoted: 0, held: 0, nextDueInMs: undefined };
      notifyListeners(sql, done);
      return toPromotion(done, limit, await findNextDue(sql));
    },
  };
}

async function findNextDue(sql: Sql): Promise<number | undefined> {
  const [row] = await sql.query<{ due_in_ms: number }>("find next scheduled event", NEXT_DUE);
  return row?.due_in_ms;
}

/** @returns undefined if another worker holds the promotion lock */
async function promote(tx: Sql, limit: number): Promise<Promoted | undefined> {
  const [lead] = await tx.query<{ leads: boolean }>("lock promotion", LEAD);
  if (lead?.leads !== true) return undefined;
  const [done] = await tx.query<Promoted>("promote scheduled events", PROMOTE, [limit]);
  return done;
}

/**
 * Build the result of a promotion. Held events (due, but skipped because of a lock) must not make the caller retry
 * immediately.
 */
function toPromotion(done: Promoted, limit: number, nextDueInMs: number | undefined): Promotion {
  const held = done.lookedAt - done.promoted;
  const isStuck = held > 0 && (done.promoted === 0 || done.lookedAt < limit);
  return {
    promoted: done.promoted,
    held,
    nextDueInMs: isStuck && nextDueInMs === 0 ? undefined : nextDueInMs,
  };
}

function notifyListeners(
  { notifier }: SqlPool,
  { projects, topics, conversations }: Promoted,
): void {
  const notify = notifier?.notify;
  for (const project of projects ?? []) notify?.(WORK_CHANNEL, project);
  for (const topic of topics ?? []) notify?.(FEED_CHANNEL, topic);
  if (conversations !== null) notify?.(CHANGE_CHANNEL, conversationsNotification(conversations));
}
