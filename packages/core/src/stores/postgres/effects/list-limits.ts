import { describeLimits } from "../../../operations/diagnosis/call-waits.ts";
import { type DeclaredLimits, LARGE_QUEUE, WITHDRAWN_QUEUE } from "../../../ports/call-limits.ts";
import { NOW } from "../now.ts";
import type { Sql } from "../sql.ts";

/** SQL that is true for a pending call that a worker is running. */
export const CALL_IS_IN_FLIGHT = `leased_until > ${NOW}`;

/** SQL for `isLimitQueue`. */
export const CALL_IS_LIMITED = `queue NOT IN ('', '${WITHDRAWN_QUEUE}', '${LARGE_QUEUE}')`;

/** SQL that is true for a pending call that is due, and that its service's limits have not admitted yet. */
export const CALL_AWAITS_LIMIT = `${CALL_IS_LIMITED} AND greatest(due_at, leased_until) <= ${NOW}`;

/** SQL that is true if the call `e` counts towards the named limit `shared`. */
export const IN_SHARED_LIMIT = "starts_with(e.queue, shared.declared #>> '{shared,queue}')";

const LIST_LIMITS = `
  SELECT machine_id AS "machineId", src AS service, l.declared,
         coalesce(c.running, 0)::int AS running, coalesce(c.waiting, 0)::int AS waiting,
         (extract(epoch FROM clock_timestamp() - c.since) * 1000)::float8 AS "longestWaitMs"
  FROM sagascope.service_limit l FULL JOIN (
    SELECT coalesce(shared.machine_id, e.machine_id) AS machine_id, coalesce(shared.src, e.src) AS src,
           count(*) FILTER (WHERE ${CALL_IS_IN_FLIGHT}) AS running,
           count(*) FILTER (WHERE ${CALL_AWAITS_LIMIT}) AS waiting,
           min(greatest(due_at, leased_until)) FILTER (WHERE ${CALL_AWAITS_LIMIT}) AS since
    FROM sagascope.effect e LEFT JOIN (
      SELECT machine_id, src, declared FROM sagascope.service_limit WHERE machine_id LIKE '%/*') shared ON ${IN_SHARED_LIMIT}
    WHERE status = 'pending' AND queue > '' GROUP BY 1, 2
  ) c USING (machine_id, src)
  WHERE l.src IS NOT NULL OR c.waiting > 0
  ORDER BY 1, 2`;

/** A limited service and its calls. */
export interface LimitView {
  readonly machineId: string;
  readonly service: string;
  /** The limits that a worker last applied; null if none has recorded them. */
  readonly declared: DeclaredLimits | null;
  readonly description: string;
  readonly running: number;
  /** Excludes calls that wait for a retry, and items that their `forEach` has not started. */
  readonly waiting: number;
  readonly longestWaitMs: number | null;
}

export async function listLimits(sql: Sql): Promise<readonly LimitView[]> {
  const rows = await sql.query<Omit<LimitView, "description">>("list service limits", LIST_LIMITS);
  return rows.map((row) => ({
    ...row,
    description: row.declared ? describeLimits(row.declared) : "not recorded yet",
  }));
}
