import { UNKNOWN_OUTCOME_KEYS } from "@sagascope/core/internal";
import { Prisma, type PrismaClient } from "@sagascope/database";
import { INSTANCE_OF_KEY } from "../instances/matching-instances.ts";
import { readStatusSql } from "../instances/status-sql.ts";

type Unresolved = Readonly<Record<"outcomeUnknown" | "failed", number>>;

/** Count the instances with the status Outcome unknown or Failed. They wait for an operator, however long ago they ended. */
export async function countUnresolved(prisma: PrismaClient): Promise<Unresolved> {
  const status = await readStatusSql(prisma);
  const [counts = { outcomeUnknown: 0, failed: 0 }] = await prisma.$queryRaw<Unresolved[]>`
    SELECT (SELECT count(*)::int FROM (${Prisma.raw(UNKNOWN_OUTCOME_KEYS)}) AS k ${INSTANCE_OF_KEY}
            WHERE ${status} = 'outcome_unknown') AS "outcomeUnknown",
           (SELECT count(*)::int FROM sagascope.instance i
            WHERE i.chart_id = ANY (ARRAY(SELECT id FROM sagascope.machine_version))
              AND i.status IN ('active', 'done') AND i.phase = 'failed' AND ${status} = 'failed') AS failed`;
  return counts;
}
