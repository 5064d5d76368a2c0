import {
  type FailureGroup,
  type FailureGroups,
  listFailureGroups,
  listFailureRises,
} from "@sagascope/core/internal";
import { fromPrisma } from "@sagascope/core/postgres";
import type { PrismaClient } from "@sagascope/database";
import { bucketsOf, type OverviewRange } from "../overview/overview-range.ts";

/** A group, and whether its share of its machine's sagas rose within the last hour. */
export interface ListedGroup extends FailureGroup {
  readonly hasRisen: boolean;
}

/** Groups of failed sagas, those that have risen first. `ended` is the instance list's filter, so that both count alike. */
export async function listGroups(
  prisma: PrismaClient,
  { machine, ended }: { readonly machine?: string; readonly ended?: OverviewRange },
): Promise<Omit<FailureGroups, "groups"> & { readonly groups: readonly ListedGroup[] }> {
  const sql = fromPrisma(prisma);
  const since = ended && new Date(bucketsOf(ended, new Date()).sinceMs);
  const [found, rises] = await Promise.all([
    listFailureGroups(sql, { machine, since }),
    listFailureRises(sql),
  ]);
  const risen = new Set(rises.map(({ fingerprint }) => fingerprint));
  const groups = found.groups
    .map((group) => ({ ...group, hasRisen: risen.has(group.fingerprint) }))
    .sort((one, other) => Number(other.hasRisen) - Number(one.hasRisen));
  return { ...found, groups };
}

/** The groups that have risen, with their sagas of the last hour, largest first. */
export async function listRisenGroups(prisma: PrismaClient, now: Date): Promise<FailureGroup[]> {
  const sql = fromPrisma(prisma);
  const fingerprints = (await listFailureRises(sql)).map(({ fingerprint }) => fingerprint);
  if (fingerprints.length === 0) return [];
  const since = new Date(bucketsOf("1h", now).sinceMs);
  const { groups } = await listFailureGroups(sql, { fingerprints, since });
  return [...groups].sort((one, other) => other.count - one.count);
}
