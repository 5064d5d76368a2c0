import { lifeStart } from "@sagascope/core/internal";
import { Prisma, type PrismaClient } from "@sagascope/database";
import { type Key, keysQuery } from "./matching-instances.ts";

/** A filter for an instance's history that leaves out earlier instances with its subject. */
export interface OwnSteps extends Key {
  readonly at: { readonly gte: Date };
}

const SINCE = Prisma.raw(`date_trunc('milliseconds', ${lifeStart("k.machine_id", "k.subject")})`);

export async function listOwnSteps(
  prisma: PrismaClient,
  keys: readonly Key[],
): Promise<OwnSteps[]> {
  if (keys.length === 0) return [];
  const rows = await prisma.$queryRaw<(Key & { since: Date })[]>`
    SELECT k.machine_id AS "machineId", k.subject, ${SINCE} AS since FROM (${keysQuery(keys)}) AS k`;
  return rows.map(({ since, ...key }) => ({ ...key, at: { gte: since } }));
}

export async function getOwnSteps(prisma: PrismaClient, key: Key): Promise<OwnSteps> {
  return (await listOwnSteps(prisma, [key]))[0] as OwnSteps;
}
