import {
  isInDoubtSql,
  leftEffectsSql,
  readChartTraits,
  readUnindexedEffects,
  shownStatusSql,
  UNKNOWN_OUTCOME_KEYS,
} from "@sagascope/core/internal";
import { fromPrisma } from "@sagascope/core/postgres";
import { Prisma, type PrismaClient } from "@sagascope/database";
import { INSTANCE_OF_KEY, isAmong, type Key, keysQuery } from "./matching-instances.ts";

/** What lists need to filter and count by status. */
export interface ListStatuses {
  /** The status of a row `i`. */
  readonly sql: Prisma.Sql;
  readonly inDoubt: readonly Key[];
  /** A query for `machine_id`, `subject` and `ended_at` of every instance that may have the status Effect remains. */
  readonly effectRemains: Prisma.Sql;
}

export async function readListStatuses(prisma: PrismaClient): Promise<ListStatuses> {
  const [traits, unindexed, inDoubt] = await Promise.all([
    readChartTraits(fromPrisma(prisma)),
    readUnindexedEffects(fromPrisma(prisma)),
    withTraits(prisma, isInDoubtSql).then(
      (isInDoubt) => prisma.$queryRaw<Key[]>`
        SELECT i.machine_id AS "machineId", i.subject FROM (${Prisma.raw(UNKNOWN_OUTCOME_KEYS)}) AS k ${INSTANCE_OF_KEY}
        WHERE i.phase = 'completed' AND ${isInDoubt}`,
    ),
  ]);
  // Most rows have completed. Testing them against the prefetched `inDoubt` keys avoids a subquery per row.
  const isInDoubt = inDoubt.length === 0 ? Prisma.sql`false` : isAmong(keysQuery(inDoubt));
  const sql = Prisma.sql`(CASE WHEN i.phase = 'completed' AND NOT (${isInDoubt}) THEN 'completed'
    ELSE ${withJson(shownStatusSql, traits, unindexed)} END)`;
  const effectRemains = Prisma.sql`
    SELECT DISTINCT machine_id, subject, ended_at FROM (${withJson(leftEffectsSql, unindexed)}) AS e`;
  return { sql, inDoubt, effectRemains };
}

/** A SQL fragment that needs the charts' traits, for a Prisma query. */
export async function withTraits(
  prisma: PrismaClient,
  sqlOf: (traits: string) => string,
): Promise<Prisma.Sql> {
  return withJson(sqlOf, await readChartTraits(fromPrisma(prisma)));
}

/** Binds each JSON text wherever the SQL uses it. */
export function withJson(sqlOf: (...json: string[]) => string, ...json: string[]): Prisma.Sql {
  const parts = sqlOf(...json.map((_, at) => `<json${at}>::jsonb`)).split(/<json(\d)>/);
  const values = parts.filter((_, at) => at % 2 === 1).map((at) => json[Number(at)]);
  return Prisma.sql(
    parts.filter((_, at) => at % 2 === 0),
    ...values,
  );
}
