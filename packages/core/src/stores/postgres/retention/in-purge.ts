import type { Sql, SqlPool } from "../sql.ts";

/**
 * Re-enables scans and joins for a purge, which reads many rows; the engine's sessions are tuned for key lookups. The
 * lock timeout is short because other lock requests queue behind the purge's. After a timeout, the next purge retries.
 * JIT is turned off here too, because the pool may be the application's own.
 */
const SETTINGS = `
  SELECT set_config('enable_seqscan', 'on', true), set_config('enable_hashjoin', 'on', true),
         set_config('enable_mergejoin', 'on', true), set_config('plan_cache_mode', 'force_custom_plan', true),
         set_config('jit', 'off', true), set_config('lock_timeout', '300ms', true)`;

const LEAD = "SELECT pg_try_advisory_xact_lock(727075, 2) AS leads";

const LOCK_NOT_AVAILABLE_SQLSTATE = "55P03";
const DEADLOCK_SQLSTATE = "40P01";
/** Raised when a row that is being deleted has just gained a reference. */
const FOREIGN_KEY_SQLSTATE = "23503";

/**
 * Run one batch of a purge in a transaction, unless another purge is running.
 *
 * @returns `busy` if another purge is running, or a needed lock is held
 */
export async function inPurge<Result>(
  pool: SqlPool,
  operation: string,
  run: (sql: Sql) => Promise<Result>,
): Promise<Result | "busy"> {
  try {
    return await pool.transaction(operation, async (sql) => {
      await sql.query("prepare purge", SETTINGS);
      const [lead] = await sql.query<{ leads: boolean }>("lock purge", LEAD);
      return lead?.leads === true ? await run(sql) : "busy";
    });
  } catch (error) {
    if (isLockedOut(error)) return "busy";
    throw error;
  }
}

function isLockedOut(error: unknown): boolean {
  const { code, cause } = (error ?? {}) as { readonly code?: unknown; readonly cause?: unknown };
  const sqlstates = [code, (cause as { readonly code?: unknown } | undefined)?.code];
  return [LOCK_NOT_AVAILABLE_SQLSTATE, DEADLOCK_SQLSTATE, FOREIGN_KEY_SQLSTATE].some((sqlstate) =>
    sqlstates.includes(sqlstate),
  );
}
