import type { Sql } from "../sql.ts";

/**
 * Lists the transactions that block streams. An open stream waits for transactions older than that of its newest
 * pending event. A stream that is still opening waits for transactions that may not have seen it. Any role can read
 * these transactions from `pg_locks`, but only the same user or a superuser can see their activity. Prepared
 * transactions have no process.
 */
const LIST_HOLDERS = `
  WITH stream AS (
    SELECT s.topic, s.state, s.waits_for,
           (SELECT max(p.writer) FROM sagascope.feed_pending p WHERE p.stream_id = s.id) AS newest,
           (SELECT min(p.event_at) FROM sagascope.feed_pending p WHERE p.stream_id = s.id) AS oldest_at
    FROM sagascope.feed_stream s
  ), holder AS (
    SELECT s.topic, s.oldest_at, l.pid
    FROM stream s JOIN pg_locks l ON l.locktype = 'virtualxid' AND l.virtualxid = ANY (s.waits_for)
    WHERE s.state = 'waiting' AND l.granted AND l.mode = 'ExclusiveLock'
    UNION
    SELECT s.topic, s.oldest_at, NULL
    FROM stream s JOIN pg_prepared_xacts x ON x.database = current_database()
    WHERE s.state = 'waiting'
    UNION
    SELECT s.topic, s.oldest_at, l.pid
    FROM stream s
    JOIN pg_locks l ON l.locktype = 'transactionid' AND l.granted AND l.mode = 'ExclusiveLock'
      AND age(l.transactionid) >= age(s.newest::xid)
    WHERE s.state = 'open' AND s.newest >= pg_snapshot_xmin(pg_current_snapshot())
  )
  SELECT h.topic, h.pid, a.datname AS database, a.application_name AS application, a.usename AS "user", a.state,
         a.xact_start AS "openSince", clock_timestamp() AS now, h.oldest_at AS "oldestPendingAt"
  FROM holder h LEFT JOIN pg_stat_activity a ON a.pid = h.pid
  WHERE h.pid IS DISTINCT FROM pg_backend_pid()
  ORDER BY h.topic, a.xact_start NULLS LAST, h.pid`;

/** An open transaction that blocks the feeds of a topic. */
export interface FeedHolder {
  readonly topic: string;
  /**
   * The id of the server process, which `SELECT pg_terminate_backend(pid)` terminates; null for a prepared transaction.
   */
  readonly pid: number | null;
  /** The transaction's database, which may be another database on the same server. */
  readonly database: string | null;
  readonly application: string | null;
  readonly user: string | null;
  /** The session's state, such as `active` or `idle in transaction`; null if this role may not see it. */
  readonly state: string | null;
  readonly openSince: Date | null;
  /** The database's time of this read, for computing the age of `openSince`. */
  readonly now: Date;
  /** When the oldest pending event was recorded. */
  readonly oldestPendingAt: Date | null;
}

/** The transactions that block pending feed events, longest open first. */
export function listFeedHolders(sql: Sql): Promise<readonly FeedHolder[]> {
  return sql.query<FeedHolder>("list transactions blocking feeds", LIST_HOLDERS);
}
