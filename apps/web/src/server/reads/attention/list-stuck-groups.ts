import { type StuckGroup as CountedGroup, countStuck } from "@sagascope/core/internal";
import { fromPrismaClient } from "@sagascope/core/postgres";
import type { PrismaClient } from "@sagascope/database";
import { withStateLabels } from "../charts/chart-labels.ts";
import { FRESH_TOTALS, type Totals } from "../overview/share-totals.ts";

export interface StuckGroup extends CountedGroup {
  readonly stateLabels: readonly string[];
}

/** The stuck instances by state, the longest stuck first. */
export async function listStuckGroups(
  prisma: PrismaClient,
  share: Totals["share"] = FRESH_TOTALS.share,
): Promise<StuckGroup[]> {
  return withStateLabels(prisma, await share("stuck", () => countStuck(fromPrismaClient(prisma))));
}
