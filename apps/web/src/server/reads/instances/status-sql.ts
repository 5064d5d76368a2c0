import { displayStatusSql, readChartTraits } from "@sagascope/core/internal";
import { fromPrisma } from "@sagascope/core/postgres";
import { Prisma, type PrismaClient } from "@sagascope/database";

const MARK = "<traits>";
const PARTS = displayStatusSql(`${MARK}::jsonb`).split(MARK);

/** `displayStatusSql` for a Prisma query: the status of a row `i` of `sagascope.instance`. */
export async function readStatusSql(prisma: PrismaClient): Promise<Prisma.Sql> {
  const traits = await readChartTraits(fromPrisma(prisma));
  return Prisma.sql(PARTS, ...PARTS.slice(1).map(() => traits));
}
