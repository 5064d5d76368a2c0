import { CALL_IS_LIMITED } from "../effects/list-limits.ts";
import type { Sql } from "../sql.ts";

/** The maximum count of each kind of work in a project. */
const COUNT_MAX = 100_000;

const countDue = (table: string, condition = "true"): string => `(
  SELECT count(*) FROM (
    SELECT FROM sagascope.${table}
    WHERE project = p.project AND due_at <= statement_timestamp() AND ${condition} LIMIT $1) due)`;

const AWAITS_SLOT = `
  status = 'pending' AND NOT ${CALL_IS_LIMITED} AND (leased_until IS NULL OR leased_until <= statement_timestamp())`;

const MEASURE = `
  SELECT project, ${countDue("effect", AWAITS_SLOT)}::int AS call, ${countDue("timer")}::int AS timer
  FROM (SELECT project FROM sagascope.machine UNION SELECT project FROM sagascope.machine_version
        UNION SELECT project FROM sagascope.subscription UNION SELECT project FROM sagascope.worker) p
  ORDER BY 1`;

export interface WaitingWork {
  readonly project: string;
  readonly call: number;
  readonly timer: number;
}

/**
 * Count every project's due calls and timers, for autoscaling. A call that waits for a retry or for its service's
 * limits is left out, because more workers would not start it sooner.
 */
export function measureWaitingWork(sql: Sql): Promise<readonly WaitingWork[]> {
  return sql.query<WaitingWork>("measure waiting work", MEASURE, [COUNT_MAX]);
}
