import { listFeeds } from "../feeds/list-feeds.ts";
import { measureWaiting } from "../outbox/measure-backlog.ts";
import type { Sql } from "../sql.ts";
import { samplesOf } from "./samples-of.ts";

/** How long minute samples are kept: the same as per-minute work counts. */
const MINUTES_KEPT = "2 days";
/** How long hour samples are kept. The console's graphs show one week plus the current day. */
const HOURS_KEPT = "8 days";

const IS_RECORDED = `
  SELECT EXISTS (
    SELECT 1 FROM sagascope.pipe_sample
    WHERE grain = 'minute' AND at = date_trunc('minute', clock_timestamp(), 'UTC')) AS "isRecorded"`;

/**
 * Each sample updates its minute and its hour with the maximum seen, so concurrent sampling is harmless. Rows are
 * sorted so that concurrent writers wait for each other instead of deadlocking.
 */
const RECORD = `
  INSERT INTO sagascope.pipe_sample AS known (grain, at, kind, project, name, waiting, age_ms)
  SELECT g.grain, date_trunc(g.grain, look.at, 'UTC'), s.kind, s.project, s.name, s.waiting,
         greatest(0, coalesce(extract(epoch FROM look.at - s.oldest_at) * 1000, 0))::bigint
  FROM (SELECT clock_timestamp() AS at) look
  CROSS JOIN (VALUES ('minute'), ('hour')) AS g (grain)
  CROSS JOIN unnest($1::text[], $2::text[], $3::text[], $4::bigint[], $5::timestamptz[])
    AS s (kind, project, name, waiting, oldest_at)
  ORDER BY 1, 2, 3, 4, 5
  ON CONFLICT (grain, at, kind, project, name) DO UPDATE
    SET waiting = greatest(known.waiting, excluded.waiting), age_ms = greatest(known.age_ms, excluded.age_ms)`;

const DELETE_EXPIRED = `
  WITH gone AS (
    DELETE FROM sagascope.pipe_sample
    WHERE (grain = 'minute' AND at < clock_timestamp() - interval '${MINUTES_KEPT}')
       OR (grain = 'hour' AND at < clock_timestamp() - interval '${HOURS_KEPT}')
    RETURNING 1
  )
  SELECT count(*)::int AS count FROM gone`;

/**
 * Record the backlog's size and age, unless this minute already has a sample. Any worker may call this at any time.
 * Like the console's "Queues and workers" page, it scans only the oldest 100,000 deliveries.
 *
 * @throws {StoreUnavailableError} if the store cannot be reached
 */
export async function recordPipes(sql: Sql): Promise<void> {
  const [existing] = await sql.query<{ isRecorded: boolean }>("find a queue sample", IS_RECORDED);
  if (existing?.isRecorded) return;
  const samples = samplesOf(await measureWaiting(sql), await listFeeds(sql));
  await sql.query("record queue samples", RECORD, [
    samples.map(({ kind }) => kind),
    samples.map(({ project }) => project),
    samples.map(({ name }) => name),
    samples.map(({ waiting }) => waiting),
    samples.map(({ oldestAt }) => oldestAt),
  ]);
}

/**
 * Delete minute samples older than two days and hour samples older than eight days.
 *
 * @returns the number deleted
 */
export async function deleteExpiredSamples(sql: Sql): Promise<number> {
  const [row] = await sql.query<{ count: number }>("delete old queue samples", DELETE_EXPIRED);
  return row?.count ?? 0;
}
