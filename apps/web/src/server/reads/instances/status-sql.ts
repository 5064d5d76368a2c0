import {
  displayStatusSql,
  hasLeftEffectSql,
  isInDoubtSql,
  leftEffectsSql,
  readChartTraits,
  readUnindexedEffects,
  stopSql,
  UNKNOWN_OUTCOME_KEYS,
} from "@sagascope/core/internal";
import { fromPrisma } from "@sagascope/core/postgres";
import { Prisma, type PrismaClient } from "@sagascope/database";
import { INSTANCE_OF_KEY, isAmong, type Key, keysQuery } from "./matching-instances.ts";

const MARK = "<json>";

/** `displayStatusSql` for a Prisma query: the status of a row `i` of `sagascope.instance`. */
export function readStatusSql(prisma: PrismaClient): Promise<Prisma.Sql> {
  return withTraits(prisma, displayStatusSql);
}

/** Like {@link readStatusSql}, but `stuck` also for an instance that is shown as paused, or waits for a stopped child. */
export function readFamilyStatusSql(prisma: PrismaClient): Promise<Prisma.Sql> {
  return withTraits(
    prisma,
    (traits) => `
    (CASE WHEN ${stopSql(traits)} IS NULL THEN ${displayStatusSql(traits)} ELSE 'stuck' END)`,
  );
}

/** The statuses that lists filter and count by: the display statuses, with In doubt and Effect remains set apart. */
export interface ListStatuses {
  /** The status of a row `i`. */
  readonly sql: Prisma.Sql;
  readonly inDoubt: readonly Key[];
  /** A query for `machine_id`, `subject` and `ended_at` of every instance that may have the status Effect remains. */
  readonly effectRemains: Prisma.Sql;
}

export async function readListStatuses(
  prisma: PrismaClient,
  ofFamilies = false,
): Promise<ListStatuses> {
  const [status, unindexed, inDoubt] = await Promise.all([
    ofFamilies ? readFamilyStatusSql(prisma) : readStatusSql(prisma),
    readUnindexedEffects(fromPrisma(prisma)),
    withTraits(prisma, isInDoubtSql).then(
      (isInDoubt) => prisma.$queryRaw<Key[]>`
        SELECT i.machine_id AS "machineId", i.subject FROM (${Prisma.raw(UNKNOWN_OUTCOME_KEYS)}) AS k ${INSTANCE_OF_KEY}
        WHERE i.phase = 'completed' AND ${isInDoubt}`,
    ),
  ]);
  const ofDoubt =
    inDoubt.length === 0
      ? Prisma.empty
      : Prisma.sql`WHEN ${isAmong(keysQuery(inDoubt))} THEN 'in_doubt'`;
  const sql = Prisma.sql`(CASE ${ofDoubt}
    WHEN ${withJson(hasLeftEffectSql, unindexed)} AND ${status} IN ('compensated', 'cancelled')
    THEN 'effect_remains' ELSE ${status} END)`;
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

function withJson(sqlOf: (json: string) => string, json: string): Prisma.Sql {
  const parts = sqlOf(`${MARK}::jsonb`).split(MARK);
  return Prisma.sql(parts, ...parts.slice(1).map(() => json));
}
