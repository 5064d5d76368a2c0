import { restoreSnapshots } from "@sagascope/core/internal";
import { fromPrisma } from "@sagascope/core/postgres";
import type { PrismaClient } from "@sagascope/database";
import { StepNotFoundError } from "../errors.ts";
import { readRedaction, type Shown, shownContext } from "../redacted.ts";
import { getOwnSteps } from "./own-steps.ts";

/** An instance as it was right after one of its steps. */
export interface StepSnapshot {
  readonly revision: number;
  readonly at: Date;
  readonly states: readonly string[];
  readonly context: Shown;
}

/** @throws {StepNotFoundError} */
export async function getStep(
  prisma: PrismaClient,
  of: { readonly machineId: string; readonly subject: string; readonly revision: number },
): Promise<StepSnapshot> {
  const where = { ...(await getOwnSteps(prisma, of)), revision: of.revision };
  const [redaction, stored] = await Promise.all([
    readRedaction(prisma),
    prisma.history.findMany({ where, take: 1 }),
  ]);
  const [row] = await restoreSnapshots(fromPrisma(prisma), of, stored);
  if (!row) throw new StepNotFoundError(of.revision);
  const { revision, at, states, snapshot } = row;
  return { revision, at, states, context: shownContext(snapshot, redaction.of(of.machineId)) };
}
