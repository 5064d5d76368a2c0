import {
  displayStatusSql,
  isInDoubtSql,
  listEffectRemains,
  readChartTraits,
  stopSql,
  UNKNOWN_OUTCOME_KEYS,
} from "@sagascope/core/internal";
import { fromPrisma } from "@sagascope/core/postgres";
import { Prisma, type PrismaClient } from "@sagascope/database";
import { INSTANCE_OF_KEY, isAmong, type Key, keysQuery } from "./matching-instances.ts";

const MARK = "<traits>";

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
  readonly effectRemains: readonly Key[];
}

export async function readListStatuses(
  prisma: PrismaClient,
  ofFamilies = false,
): Promise<ListStatuses> {
  const [status, effectRemains, inDoubt] = await Promise.all([
    ofFamilies ? readFamilyStatusSql(prisma) : readStatusSql(prisma),
    listEffectRemains(fromPrisma(prisma)),
    withTraits(prisma, isInDoubtSql).then(
      (isInDoubt) => prisma.$queryRaw<Key[]>`
        SELECT i.machine_id AS "machineId", i.subject FROM (${Prisma.raw(UNKNOWN_OUTCOME_KEYS)}) AS k ${INSTANCE_OF_KEY}
        WHERE i.phase = 'completed' AND ${isInDoubt}`,
    ),
  ]);
  const apart = [...inDoubt, ...effectRemains];
  const sql =
    apart.length === 0
      ? status
      : Prisma.sql`(CASE WHEN NOT (${isAmong(keysQuery(apart))}) THEN ${status}
          WHEN i.phase = 'completed' THEN 'in_doubt' ELSE 'effect_remains' END)`;
  return { sql, inDoubt, effectRemains };
}

/** A SQL fragment that needs the charts' traits, for a Prisma query. */
export async function withTraits(
  prisma: PrismaClient,
  sqlOf: (traits: string) => string,
): Promise<Prisma.Sql> {
  const parts = sqlOf(`${MARK}::jsonb`).split(MARK);
  const traits = await readChartTraits(fromPrisma(prisma));
  return Prisma.sql(parts, ...parts.slice(1).map(() => traits));
}
