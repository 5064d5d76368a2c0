import { OVERDUE_CANDIDATES } from "@sagascope/core/internal";
import { Prisma, type PrismaClient } from "@sagascope/database";
import { INSTANCE_OF_KEY } from "../instances/matching-instances.ts";
import { readFamilyStatusSql } from "../instances/status-sql.ts";

/** A machine's active instances that should already have progressed. */
export interface OverdueCount {
  readonly machineId: string;
  readonly count: number;
  /** How late the most overdue instance is. */
  readonly byMs: number;
}

/** Count overdue instances per machine, most overdue first. */
export async function countOverdue(prisma: PrismaClient): Promise<OverdueCount[]> {
  return prisma.$queryRaw<OverdueCount[]>`
    SELECT i.machine_id AS "machineId", count(*)::int AS count,
      (extract(epoch FROM clock_timestamp() - min(due_at)) * 1000)::float8 AS "byMs"
    FROM (${Prisma.raw(OVERDUE_CANDIDATES)}) AS k ${INSTANCE_OF_KEY}
    WHERE ${await readFamilyStatusSql(prisma)} = 'overdue'
    GROUP BY 1
    ORDER BY 3 DESC`;
}
