import type { ContextChange } from "@sagascope/core";
import { diffContext, findInstance, restoreSnapshots } from "@sagascope/core/internal";
import { fromPrisma } from "@sagascope/core/postgres";
import type { PrismaClient } from "@sagascope/database";
import { InstanceNotFoundError, StepNotFoundError } from "../errors.ts";
import { readRedaction, shownContext } from "../redacted.ts";
import { getOwnSteps } from "./own-steps.ts";

/** Identifies an instance's current state or, with `revision`, its state right after that step. */
export interface InstanceMoment {
  readonly machineId: string;
  readonly subject: string;
  readonly revision?: number | undefined;
}

/** How the context of one instance differs from another's: `before` is the first one's value, `after` the second's. */
export interface ContextDifference {
  readonly changes: readonly ContextChange[];
  /** The number of changes omitted from `changes`. */
  readonly more: number;
}

const CHANGES_MAX = 100;

/**
 * Compare two instances' contexts. Both are masked first, so masked values count as equal.
 *
 * @throws {InstanceNotFoundError | StepNotFoundError}
 */
export async function compareContexts(
  prisma: PrismaClient,
  first: InstanceMoment,
  second: InstanceMoment,
): Promise<ContextDifference> {
  const [redaction, one, other] = await Promise.all([
    readRedaction(prisma),
    findSnapshot(prisma, first),
    findSnapshot(prisma, second),
  ]);
  const changes = diffContext(
    shownContext(one, redaction.of(first.machineId)).value,
    shownContext(other, redaction.of(second.machineId)).value,
  );
  return {
    changes: changes.slice(0, CHANGES_MAX),
    more: Math.max(0, changes.length - CHANGES_MAX),
  };
}

async function findSnapshot(
  prisma: PrismaClient,
  { machineId, subject, revision }: InstanceMoment,
): Promise<unknown> {
  if (revision === undefined) {
    const row = await findInstance(fromPrisma(prisma), machineId, subject);
    if (!row) throw new InstanceNotFoundError(machineId, subject);
    return row.snapshot;
  }
  const stored = await prisma.history.findMany({
    where: { ...(await getOwnSteps(prisma, { machineId, subject })), revision },
    select: { revision: true, snapshot: true },
    take: 1,
  });
  const [row] = await restoreSnapshots(fromPrisma(prisma), { machineId, subject }, stored);
  if (!row) throw new StepNotFoundError(revision);
  return row.snapshot;
}
