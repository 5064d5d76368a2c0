import { type CountedSpan, UNDECIDED_KEYS } from "@sagascope/core/internal";
import type { ShownStatus } from "@sagascope/core/internal/status";
import { Prisma, type PrismaClient } from "@sagascope/database";
import { INSTANCE_OF_KEY } from "../instances/matching-instances.ts";
import { readListStatuses } from "../instances/status-sql.ts";
import type { Roots } from "./read-roots.ts";

/** Instances of one machine that ended in a time range, grouped by current status. */
export interface EndedCount {
  readonly machineId: string;
  readonly status: ShownStatus;
  readonly isRoot: boolean;
  readonly count: number;
}

/** The most ended instances that are read; twice the limit at which the instance list stops counting. */
const READ_MAX = 20_000;

/**
 * Count the instances that ended since an instant, as the instance list does. If there are too many instances to read,
 * fall back to the engine's counters. Those counters count endings, not instances, so an instance that failed and was
 * resumed counts twice.
 */
export async function countEnded(
  prisma: PrismaClient,
  since: Date,
  counted: readonly CountedSpan[],
  roots: Roots,
): Promise<EndedCount[]> {
  const statuses = await readListStatuses(prisma);
  const countIn = (from: Prisma.Sql) => prisma.$queryRaw<(EndedCount & { phase: ShownStatus })[]>`
    SELECT i.machine_id AS "machineId", ${statuses.sql} AS status, i.phase, ${roots.isRoot} AS "isRoot", count(*)::int AS count
    FROM ${from} WHERE i.finished_at >= ${since}::timestamptz GROUP BY 1, 2, 3, 4`;
  const fromCounters = counted.flatMap((row) =>
    (["completed", "compensated", "failed", "cancelled"] as const).map((outcome) => ({
      machineId: row.machineId,
      status: outcome,
      isRoot: !roots.childMachines.includes(row.machineId),
      count: row[outcome],
    })),
  );
  const endings = fromCounters.reduce((sum, { count }) => sum + count, 0);
  if (endings <= READ_MAX) {
    return countIn(Prisma.sql`(
      SELECT * FROM sagascope.instance WHERE finished_at >= ${since}::timestamptz
      ORDER BY finished_at DESC LIMIT ${2 * READ_MAX}) AS i`);
  }
  const apart = await countIn(Prisma.sql`(
    SELECT i.* FROM (
      (${Prisma.raw(UNDECIDED_KEYS)})
      UNION SELECT machine_id, subject FROM (${statuses.effectRemains}) AS e WHERE ended_at >= ${since}::timestamptz) AS k ${INSTANCE_OF_KEY}
    WHERE i.phase IN ('compensated', 'completed', 'cancelled')) AS i`);
  return [
    ...fromCounters,
    ...apart.flatMap((row) => [row, { ...row, status: row.phase, count: -row.count }]),
  ];
}
