import { HAS_NO_PENDING_WORK } from "@sagascope/core/internal";
import { Prisma, type PrismaClient } from "@sagascope/database";
import { withStateLabels } from "../charts/chart-labels.ts";
import { readStatusSql } from "../instances/status-sql.ts";

/** Stuck instances in the same states of the same chart. */
export interface StuckGroup {
  readonly machineId: string;
  readonly chartId: number;
  readonly states: readonly string[];
  readonly stateLabels: readonly string[];
  /** Whether a service call of these instances was dead-lettered. */
  readonly gaveUp: boolean;
  readonly count: number;
  /** How many of them have no open dead letter, and so are in no incident. */
  readonly unreported?: number;
  readonly oldestAt: Date;
}

/**
 * The `FROM` and `WHERE` clauses of a query for stuck instances, aliased `i`. The two anti-joins in
 * `HAS_NO_PENDING_WORK` are implied by the stuck status, but they let the query planner discard most active instances
 * in one pass.
 */
export async function fromStuckInstances(prisma: PrismaClient): Promise<Prisma.Sql> {
  return Prisma.sql`
    FROM (
      SELECT i.machine_id, i.subject, i.project, i.chart_id, i.revision, i.status, i.phase, i.states, i.started_at, i.resumed_at, i.updated_at
      FROM sagascope.instance i
      WHERE i.status = 'active' AND ${Prisma.raw(HAS_NO_PENDING_WORK)}
      OFFSET 0) AS i
    WHERE ${await readStatusSql(prisma)} = 'stuck'`;
}

/** The stuck instances by state, the longest stuck first. */
export async function listStuckGroups(prisma: PrismaClient): Promise<StuckGroup[]> {
  const groups = await prisma.$queryRaw<Omit<StuckGroup, "stateLabels">[]>`
    SELECT i.machine_id AS "machineId", i.chart_id AS "chartId", i.states,
      EXISTS (
        SELECT FROM sagascope.effect e
        WHERE e.machine_id = i.machine_id AND e.subject = i.subject AND e.status = 'dead') AS "gaveUp",
      count(*)::int AS count, min(i.updated_at) AS "oldestAt",
           (count(*) FILTER (WHERE NOT EXISTS (
             SELECT FROM sagascope.dead_letter l
             WHERE l.machine_id = i.machine_id AND l.subject = i.subject AND l.resolved_at IS NULL)))::int AS unreported
    ${await fromStuckInstances(prisma)}
    GROUP BY 1, 2, 3, 4
    ORDER BY min(i.updated_at)`;
  return withStateLabels(prisma, groups);
}
