import { WORKER_APPLICATION } from "../engine-pools.ts";
import type { Sql } from "../sql.ts";

const ABANDONED_MS = 20_000;

const END = `
  SELECT pid, pg_terminate_backend(pid) FROM pg_stat_activity
  WHERE datname = current_database() AND starts_with(application_name, $1)
    AND (usename = current_user OR (usesysid IN (SELECT oid FROM pg_roles WHERE NOT rolsuper)
      AND (pg_has_role(usesysid, 'USAGE') OR pg_has_role('pg_signal_backend', 'USAGE'))))
    AND state = 'active' AND wait_event IN ('ClientRead', 'ClientWrite')
    AND query_start < clock_timestamp() - $2::double precision * interval '1 millisecond'`;

/**
 * Terminate worker sessions whose client vanished halfway through sending a commit or reading a result. Such sessions
 * hold row locks, and no server timeout applies because they are neither idle nor executing. A role needs no privilege
 * to terminate its own sessions, or those of a role that it is a member of. For other roles it needs
 * `pg_read_all_stats` and `pg_signal_backend`.
 *
 * @returns the process ids of the terminated sessions
 */
export async function endAbandonedSessions(
  sql: Sql,
  abandonedMs = ABANDONED_MS,
): Promise<readonly number[]> {
  const rows = await sql.query<{ pid: number }>("end abandoned connections", END, [
    WORKER_APPLICATION,
    abandonedMs,
  ]);
  return rows.map(({ pid }) => pid);
}
