import { outcomeSql, readOutcomeTraits } from "@sagascope/core/internal";
import { fromPrisma } from "@sagascope/core/postgres";
import { Prisma, type PrismaClient } from "@sagascope/database";
import { type InstanceFilter, statusesOfOutcome } from "./instance-filter.ts";
import { type ListStatuses, readListStatuses, withJson } from "./status-sql.ts";

/** The conditions on row `i` of the filters that select the instances behind a count in a machine's report. */
export async function readOutcomeConditions(
  prisma: PrismaClient,
  { machine, outcome, reached, stoppedAt, reason }: InstanceFilter,
  known: ListStatuses | undefined,
): Promise<Prisma.Sql[]> {
  const ofFunnel = [
    reached && Prisma.sql`${reached} = ANY (o.reached)`,
    stoppedAt && Prisma.sql`o.failed_step = ${stoppedAt}`,
    reason && Prisma.sql`o.reason_key = ${reason}`,
  ].filter((part) => part instanceof Prisma.Sql);
  if (!outcome && ofFunnel.length === 0) return [];
  const { sql: status } = known ?? (await readListStatuses(prisma));
  const ofOutcome = outcome
    ? [Prisma.sql`${status} = ANY (${statusesOfOutcome(outcome)}::text[])`]
    : [];
  if (ofFunnel.length === 0) return ofOutcome;
  const traits = await readOutcomeTraits(fromPrisma(prisma));
  return [
    ...ofOutcome,
    // These two cheap conditions let most rows skip the subquery. The machine is needed because step names are not unique.
    ...(machine ? [Prisma.sql`i.machine_id = ${machine}`] : []),
    ...(stoppedAt ? [Prisma.sql`i.phase <> 'completed'`] : []),
    Prisma.sql`(
      SELECT ${Prisma.join(ofFunnel, " AND ")} FROM (SELECT ${status} AS status OFFSET 0) listed
      CROSS JOIN LATERAL (${withJson((json) => outcomeSql(json, "listed.status"), traits)}) o)`,
  ];
}
