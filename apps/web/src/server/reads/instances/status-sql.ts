import { displayStatusSql, isInDoubtSql, readChartTraits } from "@sagascope/core/internal";
import { fromPrisma } from "@sagascope/core/postgres";
import { Prisma, type PrismaClient } from "@sagascope/database";

const MARK = "<traits>";

/** `displayStatusSql` for a Prisma query: the status of a row `i` of `sagascope.instance`. */
export function readStatusSql(prisma: PrismaClient): Promise<Prisma.Sql> {
  return withTraits(prisma, displayStatusSql);
}

/** `isInDoubtSql` for a Prisma query. */
export function readInDoubtSql(prisma: PrismaClient): Promise<Prisma.Sql> {
  return withTraits(prisma, isInDoubtSql);
}

async function withTraits(
  prisma: PrismaClient,
  sqlOf: (traits: string) => string,
): Promise<Prisma.Sql> {
  const parts = sqlOf(`${MARK}::jsonb`).split(MARK);
  const traits = await readChartTraits(fromPrisma(prisma));
  return Prisma.sql(parts, ...parts.slice(1).map(() => traits));
}
