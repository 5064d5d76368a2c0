import type { Sql } from "../sql.ts";

/**
 * A pending notification counts once an attempt has failed, or no process has been able to make one for three polls, or
 * none has claimed it for a minute. An abandoned one counts until its channel has received a later one, which must be of
 * the same alert while that is open.
 */
const LIST = `
  SELECT c.name AS channel, count(*)::int AS count, min(n.created_at) AS since,
         coalesce((array_agg(n.last_error ORDER BY n.id DESC) FILTER (WHERE n.last_error IS NOT NULL))[1],
                  'no worker or console that can send to it is running') AS error
  FROM sagascope.alert_notice n JOIN sagascope.alert_channel c ON c.id = n.channel_id
  LEFT JOIN (SELECT channel_id, max(id) AS id FROM sagascope.alert_notice WHERE outcome = 'sent' GROUP BY 1) sent USING (channel_id)
  WHERE n.kind <> 'test' AND (n.ended_at IS NULL OR n.outcome = 'gave up') AND CASE
    WHEN n.outcome = 'gave up' THEN n.id > coalesce(sent.id, 0)
      OR n.alert_id IN (SELECT id FROM sagascope.alert WHERE recovered_at IS NULL) AND NOT EXISTS (
        SELECT FROM sagascope.alert_notice l
        WHERE l.alert_id = n.alert_id AND l.channel_id = n.channel_id AND l.id > n.id AND l.outcome = 'sent')
    WHEN n.last_error IS NOT NULL THEN n.attempts > 0 OR n.created_at < now() - interval '15 seconds'
    ELSE n.due_at < now() - interval '1 minute' END
  GROUP BY c.name ORDER BY c.name`;

/** The notifications that have not reached one channel. */
export interface UndeliveredNotices {
  readonly channel: string;
  readonly count: number;
  readonly since: Date;
  /** Why the latest one was not delivered. Never contains a secret. */
  readonly error: string;
}

export function listUndelivered(sql: Sql): Promise<readonly UndeliveredNotices[]> {
  return sql.query<UndeliveredNotices>("list undelivered notifications", LIST);
}
