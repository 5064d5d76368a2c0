import type { Logger } from "../../../kernel/logger.ts";
import type { Sql } from "../sql.ts";
import { withDeath, withInterruption } from "../worker-died.ts";

/**
 * How long a worker has to register a new database session after its old one broke. A live worker does so well within
 * this time.
 */
export const DEFAULT_SESSION_GRACE_MS = 2_000;

const IS_SILENT =
  "(g.heartbeat_at < clock_timestamp() - $3::double precision * interval '1 millisecond')";
const IS_LOST = `(g.backend_start IS NOT NULL AND NOT EXISTS (
  SELECT 1 FROM pg_stat_activity a WHERE a.pid = g.backend_pid AND coalesce(a.backend_start = g.backend_start, true)))`;

/**
 * Marks workers as gone. A worker is gone if it has sent no heartbeat for the lease duration, or if its listening
 * session is missing and it has stayed silent for the grace period since that was first noticed. If the grace period
 * counted from the last heartbeat, then after all sessions broke at once the first worker to reconnect would declare
 * the others gone.
 *
 * PostgreSQL hides the start time of another role's session, as happens during a credential rotation. Only the process
 * id is compared then.
 *
 * Several workers may notice a gone worker at once, so its row is locked. A healthy worker's row is not locked, because
 * that would block its heartbeat.
 */
const MARK_GONE = `
  WITH seen AS (
    SELECT g.id, g.session_lost_at, ${IS_SILENT} AS silent, ${IS_LOST} AS lost
    FROM sagascope.worker g
    WHERE g.project = $1 AND g.id <> $2 AND g.stopped_at IS NULL
      AND (g.session_lost_at IS NOT NULL OR ${IS_SILENT} OR ${IS_LOST})
    FOR UPDATE SKIP LOCKED
  ), judged AS (
    SELECT id, lost, session_lost_at,
           silent OR coalesce(lost AND session_lost_at < clock_timestamp() - $4::double precision * interval '1 millisecond', false)
             AS gone
    FROM seen
  ), marked AS (
    UPDATE sagascope.worker w
    SET stopped_at = CASE WHEN j.gone THEN clock_timestamp() END,
        session_lost_at = CASE WHEN j.lost THEN coalesce(j.session_lost_at, clock_timestamp()) END
    FROM judged j
    WHERE w.id = j.id AND (j.gone OR j.lost <> (j.session_lost_at IS NOT NULL))
    RETURNING w.id, j.gone
  )
  SELECT id FROM marked WHERE gone`;

const FREE_SHARDS = `
  UPDATE sagascope.lane_shard SET owner = NULL, leased_until = NULL WHERE project = $1 AND owner = ANY ($2::text[])`;

/**
 * Every delivery that the worker had claimed gets its `deliveries` incremented, but not its `attempts`. If it was
 * running one delivery in isolation, that delivery caused the crash, which counts as an attempt.
 */
const COUNT_DELIVERIES = `
  WITH claim AS (
    DELETE FROM sagascope.delivery_claim WHERE worker_id = ANY ($1::text[]) RETURNING delivery_ids, alone
  )
  UPDATE sagascope.delivery d
  SET deliveries = d.deliveries + 1,
      attempts = d.attempts + CASE WHEN c.alone THEN 1 ELSE 0 END,
      errors = CASE WHEN c.alone THEN ${withDeath("d", "delivery", "d.attempts + 1")} ELSE d.errors END
  FROM claim c, unnest(c.delivery_ids) AS h (id)
  WHERE d.id = h.id`;

/**
 * Releases a gone worker's service calls. An unfinished attempt is not counted in `attempts`, but in `deaths`. If the
 * worker was running one call in isolation, that call caused the crash and its attempt stays counted. The worker's
 * other calls are not suspected then, but they may have ended with a result that was not committed.
 */
const FREE_EFFECTS = `
  WITH alone AS (
    SELECT leased_by FROM sagascope.effect WHERE leased_by = ANY ($1::text[]) AND status = 'pending' AND alone
  )
  UPDATE sagascope.effect e
  SET leased_by = NULL, leased_until = NULL, alone = false, token = e.token + 1,
      attempts = CASE WHEN e.alone THEN e.attempts ELSE greatest(0, e.attempts - 1) END,
      deaths = e.deaths + CASE WHEN e.alone OR e.leased_by NOT IN (SELECT leased_by FROM alone) THEN 1 ELSE 0 END,
      errors = CASE WHEN e.alone THEN ${withDeath("e", "call", "e.attempts")}
                    WHEN e.leased_by IN (SELECT leased_by FROM alone) THEN ${withInterruption("e")} ELSE e.errors END
  WHERE e.leased_by = ANY ($1::text[]) AND e.status = 'pending'`;

/**
 * Release everything held by workers that are gone. A worker that was only slow finds its fencing tokens stale and
 * commits nothing.
 */
export async function freeGoneWorkers(
  sql: Sql,
  settings: {
    readonly project: string;
    readonly workerId: string;
    readonly leaseMs: number;
    readonly sessionGraceMs?: number;
    readonly logger?: Logger;
  },
): Promise<void> {
  const gone = await sql.query<{ id: string }>("find dead workers", MARK_GONE, [
    settings.project,
    settings.workerId,
    settings.leaseMs,
    settings.sessionGraceMs ?? DEFAULT_SESSION_GRACE_MS,
  ]);
  if (gone.length === 0) return;
  const workerIds = gone.map((row) => row.id);
  settings.logger?.warn("taking over from workers that stopped responding", { workerIds });
  await freeLeases(sql, settings.project, workerIds);
}

/** Release these workers' leases, and count one more dispatch for the work they may have been handling. */
export async function freeLeases(
  sql: Sql,
  project: string,
  workerIds: readonly string[],
): Promise<void> {
  await sql.query("free shards", FREE_SHARDS, [project, workerIds]);
  await sql.query("count deliveries", COUNT_DELIVERIES, [workerIds]);
  await sql.query("free service calls", FREE_EFFECTS, [workerIds]);
}
