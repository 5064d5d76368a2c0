import { workerIsAlive } from "@sagascope/core/internal";
import { Prisma, type PrismaClient } from "@sagascope/database";

/** Count the live workers. Uses raw SQL, because Prisma's filters cannot refer to the database's clock. */
export async function countWorkersAlive(prisma: PrismaClient): Promise<number> {
  const rows = await prisma.$queryRaw<{ alive: number }[]>`
    SELECT count(*)::int AS alive FROM sagascope.worker w WHERE ${Prisma.raw(workerIsAlive("clock_timestamp()"))}`;
  return rows[0]?.alive ?? 0;
}
