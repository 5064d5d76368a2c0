import type { PrismaClient } from "@sagascope/database";

/** Workers send a heartbeat every few seconds. One that is silent for this long is considered dead. */
export const WORKER_SILENCE_SECONDS = 15;

/** Raw SQL, because Prisma's filters cannot refer to the database's clock. */
export async function countWorkersAlive(prisma: PrismaClient): Promise<number> {
  const rows = await prisma.$queryRaw<{ alive: number }[]>`
    SELECT count(*)::int AS alive
    FROM sagascope.worker
    WHERE stopped_at IS NULL
      AND heartbeat_at > clock_timestamp() - make_interval(secs => ${WORKER_SILENCE_SECONDS})`;
  return rows[0]?.alive ?? 0;
}
