import { stuckGroupsSql } from "@sagascope/core/internal";
import type { PrismaClient } from "@sagascope/database";
import { withStateLabels } from "../charts/chart-labels.ts";
import { withTraits } from "../instances/status-sql.ts";

/** Stuck instances in the same states of the same chart. */
export interface StuckGroup {
  readonly machineId: string;
  readonly chartId: number;
  readonly states: readonly string[];
  readonly stateLabels: readonly string[];
  /** Whether a service call of these instances was dead-lettered. */
  readonly gaveUp: boolean;
  readonly count: number;
  /** How many of them have no open dead letter, and so are in no incident. */
  readonly unreported?: number;
  readonly oldestAt: Date;
}

/** The stuck instances by state, the longest stuck first. */
export async function listStuckGroups(prisma: PrismaClient): Promise<StuckGroup[]> {
  const query = await withTraits(prisma, stuckGroupsSql);
  const groups = await prisma.$queryRaw<Omit<StuckGroup, "stateLabels">[]>`${query}`;
  return withStateLabels(prisma, groups);
}
