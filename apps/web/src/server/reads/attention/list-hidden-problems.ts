import { ABOVE_TROUBLED_CHILDREN, stopSql } from "@sagascope/core/internal";
import type { Stop } from "@sagascope/core/internal/status";
import { Prisma, type PrismaClient } from "@sagascope/database";
import { INSTANCE_OF_KEY } from "../instances/matching-instances.ts";
import { withTraits } from "../instances/status-sql.ts";

/** The instances of one machine with a child saga that needs a person, and that the reader's role cannot see. */
export interface HiddenProblem {
  readonly machineId: string;
  /** Null if the problem has not stopped them, or they have ended. */
  readonly stop: Stop | null;
  readonly count: number;
  /** The subject of one of them. */
  readonly example: string;
}

/** @param machines - those of a limited role, to which `prisma` is narrowed */
export async function listHiddenProblems(
  prisma: PrismaClient,
  machines: readonly string[] | undefined,
): Promise<HiddenProblem[]> {
  if (machines === undefined) return [];
  return prisma.$queryRaw<HiddenProblem[]>`
    SELECT i.machine_id AS "machineId", ${await withTraits(prisma, stopSql)} AS stop, count(*)::int AS count, min(i.subject) AS example
    FROM (
      SELECT DISTINCT machine_id, subject FROM (${Prisma.raw(ABOVE_TROUBLED_CHILDREN)}) AS ancestors
      WHERE child_machine <> ALL (${[...machines]}::text[])) AS k ${INSTANCE_OF_KEY}
    GROUP BY 1, 2 ORDER BY 3 DESC, 1, 2`;
}
