import { Prisma, type PrismaClient } from "@sagascope/database";
import { INSTANCE_OF_KEY } from "../instances/matching-instances.ts";
import { readStatusSql } from "../instances/status-sql.ts";

/** A machine's active instances that should already have progressed. */
export interface OverdueCount {
  readonly machineId: string;
  readonly count: number;
  /** How late the most overdue instance is. */
  readonly byMs: number;
}

/** Work is overdue this long after it was due; a shorter delay is normal polling latency. */
const LATE_SECONDS = 5;

/**
 * Every instance with late work, and when that work was due. This includes all instances with the status `overdue`.
 * Late work is a timer, a call waiting for an attempt, or the sum of the timeouts of an instance that is not
 * compensating.
 *
 * This is raw SQL because it uses the database's clock and joins tables that have no Prisma relation. Ages are compared
 * with `statement_timestamp()`, which is stable, so that an index can find the old instances.
 */
export const OVERDUE_INSTANCES = Prisma.sql`
    SELECT machine_id, subject, min(due_at) AS due_at
    FROM (
      SELECT machine_id, subject, due_at FROM sagascope.timer
      UNION ALL
      SELECT machine_id, subject, due_at FROM sagascope.effect
      WHERE status = 'pending' AND queue = '' AND (leased_until IS NULL OR leased_until < clock_timestamp())
      UNION ALL
      SELECT i.machine_id, i.subject, coalesce(i.resumed_at, i.started_at) + v.time_budget_ms * interval '1 millisecond'
      FROM sagascope.machine_version v
      JOIN sagascope.instance i ON i.chart_id = v.id AND i.status = 'active' AND i.phase = 'running'
        AND i.started_at < statement_timestamp() - v.time_budget_ms * interval '1 millisecond') AS due
    WHERE due_at < clock_timestamp() - make_interval(secs => ${LATE_SECONDS})
    GROUP BY machine_id, subject`;

/** Count overdue instances per machine, most overdue first. */
export async function countOverdue(prisma: PrismaClient): Promise<OverdueCount[]> {
  return prisma.$queryRaw<OverdueCount[]>`
    SELECT i.machine_id AS "machineId", count(*)::int AS count,
      (extract(epoch FROM clock_timestamp() - min(due_at)) * 1000)::float8 AS "byMs"
    FROM (${OVERDUE_INSTANCES}) AS k ${INSTANCE_OF_KEY}
    WHERE ${await readStatusSql(prisma)} = 'overdue'
    GROUP BY 1
    ORDER BY 3 DESC`;
}
