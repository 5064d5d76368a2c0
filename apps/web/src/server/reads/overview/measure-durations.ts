import type { PrismaClient } from "@sagascope/database";

/** How long the finished instances of a machine took. */
export interface Durations {
  readonly machineId: string;
  readonly medianMs: number;
  readonly p95Ms: number;
}

/** The most instances sampled. A sample of this size gives accurate percentiles, at a fixed cost for any time range. */
const MEASURED_MAX = 20_000;

/**
 * The median and p95 duration of the most recently finished instances in a range. Raw SQL, because Prisma has no
 * percentiles.
 */
export async function measureDurations(prisma: PrismaClient, since: Date): Promise<Durations[]> {
  return prisma.$queryRaw<Durations[]>`
    SELECT machine_id AS "machineId", quantiles[1] AS "medianMs", quantiles[2] AS "p95Ms"
    FROM (
      SELECT machine_id,
        percentile_cont(ARRAY[0.5, 0.95]) WITHIN GROUP (
          ORDER BY extract(epoch FROM finished_at - started_at) * 1000) AS quantiles
      FROM (
        SELECT machine_id, started_at, finished_at FROM sagascope.instance
        WHERE finished_at >= ${since}::timestamptz
        ORDER BY finished_at DESC LIMIT ${MEASURED_MAX}) AS last
      GROUP BY machine_id) AS measured`;
}
